/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.option;

import io.gossip.config.internal.text.NameSuggester;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options of one kind of object, in the order of the documents. Filled while its class is loaded, then constant. */
public final class OptionTable {
    private static final int NAMES_AT_A_GLANCE = 16;

    private final String prefix;
    private final Map<String, String> settings;
    private final Map<String, Option<?>> options = new LinkedHashMap<>();

    /** Options that stand for themselves. */
    public OptionTable() {
        this("", Map.of());
    }

    /**
     * Options of which some belong to another one, or are called otherwise by people.
     *
     * @param prefix what complaints about unknown names put before them, like {@code security.}
     * @param settings the {@linkplain #setting settings} that do not follow from the names
     */
    public OptionTable(String prefix, Map<String, String> settings) {
        this.prefix = prefix;
        this.settings = settings;
    }

    /** {@return the name of an option in files, and with dashes before it on the command line: {@code max-interval}} */
    public String setting(Option<?> option) {
        return settings.getOrDefault(
                option.name(),
                option.name()
                        .replaceFirst("Millis$", "")
                        .replaceAll("([A-Z])", "-$1")
                        .toLowerCase(Locale.ROOT));
    }

    /** {@return a new row: an option that a running member takes over} */
    public <T> Option<T> live(String name, Form<T> form, @Nullable T byDefault, String says) {
        return add(new Option<>(name, form, byDefault, true, says));
    }

    /** {@return a new row: an option that holds for the life of a member} */
    public <T> Option<T> fixed(String name, Form<T> form, @Nullable T byDefault, String says) {
        return add(new Option<>(name, form, byDefault, false, says));
    }

    private <T> Option<T> add(Option<T> option) {
        options.put(option.name(), option);
        return option;
    }

    /** {@return the rows} */
    public Collection<Option<?>> options() {
        return Collections.unmodifiableCollection(options.values());
    }

    /** {@return the names of the rows} */
    public Set<String> names() {
        return Collections.unmodifiableSet(options.keySet());
    }

    /**
     * The option of a name.
     *
     * @param name as in JSON
     * @throws IllegalArgumentException if there is none, with the names that there are, or the nearest of many
     */
    public Option<?> named(String name) {
        Option<?> option = options.get(name);
        if (option == null) {
            throw new IllegalArgumentException("unknown option '" + prefix + name + "', "
                    + (options.size() <= NAMES_AT_A_GLANCE
                            ? "known: " + String.join(", ", options.keySet())
                            : "did you mean '" + NameSuggester.among(name, options.keySet()) + "'?"));
        }
        return option;
    }
}
