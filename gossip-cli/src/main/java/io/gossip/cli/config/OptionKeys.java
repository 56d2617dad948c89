/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.key.ConfigKeys;
import io.gossip.config.internal.key.ValueForm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Reads keys off the options of a command: their names, the labels of their values, and their descriptions, which end with
 * {@code (default: …)}.
 */
public final class OptionKeys {
    private static final Pattern DESCRIPTION = Pattern.compile("(.*) \\(default: (.*)\\)", Pattern.DOTALL);

    private OptionKeys() {}

    /**
     * Reads the options of a command.
     *
     * @param rivals names of keys that say the same in two ways, each pair once
     * @return their keys, in the same order
     * @throws IllegalArgumentException if the description of an option does not end with its default
     */
    public static ConfigKeys of(CommandSpec command, Map<String, String> rivals) {
        return new ConfigKeys(command.options().stream().map(OptionKeys::key).toList(), rivals);
    }

    private static ConfigKey key(OptionSpec option) {
        String name = option.names()[0];
        String label = option.paramLabel();
        String described = String.join(" ", option.description());
        Matcher matcher = DESCRIPTION.matcher(described);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(name + ": the description does not end with the default: " + described);
        }
        boolean truth = option.arity().max() == 0;
        int equals = label.indexOf('=');
        String value = label.substring(equals + 1);
        return new ConfigKey(
                name.replaceFirst("^--", ""),
                name,
                ConfigKeys.variable(name),
                equals >= 0 ? Shape.MAP : option.isMultiValue() ? Shape.LIST : Shape.ONE,
                truth ? ValueForm.TRUTH : ValueForm.ofLabel(value),
                !truth && value.indexOf('|') > 0 ? new ArrayList<>(Arrays.asList(value.split("\\|"))) : List.of(),
                matcher.group(1),
                matcher.group(2),
                isValue(option.initialValue()));
    }

    private static boolean isValue(@Nullable Object initial) {
        return initial != null
                && !(initial instanceof Collection<?> collection && collection.isEmpty())
                && !(initial instanceof Map<?, ?> map && map.isEmpty());
    }
}
