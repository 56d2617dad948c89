/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What somebody set.
 *
 * @param key what
 * @param values to what, as texts that the option takes: one, or any number for a list or a map ({@code NAME=VALUE})
 * @param origin where
 * @param names those of a map, one for each value, if they are known for sure: there may be an equals sign in them; else none
 */
public record Setting(ConfigKey key, List<String> values, SettingOrigin origin, List<String> names) {
    public Setting {
        values = List.copyOf(values);
        names = List.copyOf(names);
    }

    /**
     * What somebody set without names of its own.
     *
     * @param values to what, as texts that the option takes
     */
    public Setting(ConfigKey key, List<String> values, SettingOrigin origin) {
        this(key, values, origin, List.of());
    }

    /** {@return the names of a map with their values; empty if the names are not known for sure} */
    public Map<String, String> named() {
        Map<String, String> named = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            named.put(names.get(i), values.get(i).substring(names.get(i).length() + 1));
        }
        return named;
    }

    /** {@return the same as arguments of a command line} */
    public List<String> arguments() {
        return values.stream().map(value -> key.option() + "=" + value).toList();
    }

    /**
     * Looks for all that is wrong with it: what nobody can have meant, whatever the key is for, and what does not go with the key.
     *
     * @param judge why a single value does not go with the key; empty if it does
     * @return the complaints, none if nothing is wrong
     */
    public List<String> mistakes(Function<String, Optional<String>> judge) {
        List<String> mistakes = new ArrayList<>();
        List<String> parts = ValueSplitter.given(key, values);
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            String which = part.isBlank() && parts.size() > 1 ? "item " + (i + 1) + ": " : "";
            oversight(part).or(() -> judge.apply(part)).ifPresent(why -> mistakes.add(which + why));
        }
        if (key.shape() == Shape.ONE && parts.size() > 1) {
            mistakes.add("given " + parts.size() + " times, it has one value");
        }
        if (key.shape() == Shape.MAP && names.isEmpty()) { // of a file it is told with the line
            twice().forEach(name -> mistakes.add("'" + name + "' is given twice"));
        }
        return mistakes;
    }

    /**
     * {@return the same without the values that are wrong, so that the others can be judged further; none if it has no others}
     *
     * @param judge as for {@link #mistakes}
     */
    public Optional<Setting> withoutMistakes(Function<String, Optional<String>> judge) {
        if (key.shape() == Shape.ONE || !names.isEmpty()) {
            return mistakes(judge).isEmpty() ? Optional.of(this) : Optional.empty();
        }
        List<String> right = ValueSplitter.given(key, values).stream()
                .filter(value -> oversight(value).or(() -> judge.apply(value)).isEmpty())
                .toList();
        return right.isEmpty() && !values.isEmpty() ? Optional.empty() : Optional.of(new Setting(key, right, origin));
    }

    private Optional<String> oversight(String value) {
        if (key.shape() != Shape.MAP) {
            return PlaceholderCheck.in(key, value);
        }
        boolean quoted = names.isEmpty() && (value.startsWith("\"") || value.startsWith("'"));
        return quoted ? PlaceholderCheck.loneQuote(value) : Optional.empty();
    }

    /** Names with two values, of which one would be lost without a word. */
    private Set<String> twice() {
        Set<String> seen = new HashSet<>();
        return values.stream()
                .distinct()
                .map(value -> value.replaceFirst("(?s)=.*", ""))
                .filter(name -> !seen.add(name))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** {@return a complaint about it} */
    public ConfigException refused(String why) {
        return new ConfigException(List.of(origin.accused(key) + ": " + why));
    }
}
