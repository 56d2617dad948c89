/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.key;

import io.gossip.config.internal.text.NameSuggester;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** All that can be configured. */
public final class ConfigKeys {
    private static final String PREFIX = "GOSSIP_";

    private final Map<String, ConfigKey> byName;
    private final Map<String, String> rivals;

    /**
     * Some keys.
     *
     * @param keys in the order of the help
     * @param rivals names of keys that say the same in two ways, each pair once
     */
    public ConfigKeys(Collection<ConfigKey> keys, Map<String, String> rivals) {
        Map<String, ConfigKey> inOrder = new LinkedHashMap<>();
        keys.forEach(key -> inOrder.put(key.name(), key));
        Map<String, String> bothWays = new LinkedHashMap<>(rivals);
        rivals.forEach((one, other) -> bothWays.put(other, one));
        this.byName = Collections.unmodifiableMap(inOrder);
        this.rivals = Map.copyOf(bothWays);
    }

    /** {@return the keys in the order of the help} */
    public Collection<ConfigKey> all() {
        return byName.values();
    }

    /** {@return the key of a name} */
    public Optional<ConfigKey> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** {@return the key of an option, named with its dashes} */
    public Optional<ConfigKey> ofOption(String option) {
        return find(option.replaceFirst("^--", ""));
    }

    /** {@return the key that says the same in another way; of the two the stronger one holds} */
    public Optional<ConfigKey> rival(ConfigKey key) {
        return Optional.ofNullable(rivals.get(key.name())).flatMap(this::find);
    }

    /** {@return the key that a name was to be, if there is one so much like it} */
    public Optional<ConfigKey> nearest(String name) {
        return NameSuggester.of(name, byName.keySet()).flatMap(this::find);
    }

    /** {@return a complaint about a name that is none of these} */
    public String unknown(String name) {
        return "unknown key '" + name + "'"
                + nearest(name)
                        .map(nearest -> ", did you mean '" + nearest.name() + "'?")
                        .orElse(", known: " + String.join(", ", byName.keySet()));
    }

    /** {@return the environment variable for the option} */
    public static String variable(String option) {
        return PREFIX + option.replaceFirst("^--", "").replace('-', '_').toUpperCase(Locale.ROOT);
    }
}
