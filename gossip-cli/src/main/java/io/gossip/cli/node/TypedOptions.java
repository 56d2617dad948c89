/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeys;
import io.gossip.config.internal.source.Setting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.config.internal.source.ValueSplitter;
import io.gossip.config.internal.text.NameSuggester;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * A command line that its parser gave up at the first mistake. Here options are texts, whatever is wrong with them, so that all
 * mistakes can be told, together with those of the environment and the file.
 */
public final class TypedOptions {
    private final Map<String, OptionSpec> options;
    private final ConfigKeys keys = NodeSources.known();
    private final Map<ConfigKey, List<String>> values = new LinkedHashMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private final Set<ConfigKey> misspelt = new LinkedHashSet<>();
    private @Nullable Path file;

    private final boolean hasCommands;

    private TypedOptions(CommandSpec command) {
        options = command.optionsMap();
        hasCommands = !command.subcommands().isEmpty();
    }

    /**
     * Looks for all that is wrong.
     *
     * @param first what the parser found
     * @param arguments all of the program
     * @param suggestion what to add to the complaint about an unknown option
     * @return a line each; none if the command has no options of a node, or the mistake is of another kind
     */
    public static List<String> mistakes(
            ParameterException first, List<String> arguments, UnaryOperator<String> suggestion) {
        CommandSpec command = first.getCommandLine().getCommandSpec();
        boolean ofNode =
                command.mixins().values().stream().anyMatch(mixin -> mixin.userObject() instanceof NodeOptions);
        boolean ofParser = first.getArgSpec() != null
                || first instanceof UnmatchedArgumentException
                || first instanceof MissingParameterException;
        if (!ofNode || !ofParser) {
            return List.of();
        }
        int from = command.parent() == null ? 0 : arguments.indexOf(command.name()) + 1;
        TypedOptions typed = new TypedOptions(command);
        try {
            typed.read(arguments.subList(from, arguments.size()), suggestion);
            return NodeSources.of(typed.file, System.getenv(), all -> typed.settings())
                    .mistakes(typed.mistakes, typed.misspelt);
        } catch (IllegalArgumentException noOption) {
            return List.of();
        }
    }

    /** Throws if there is something that was to be a command: then the options are not those of a node. */
    private void read(List<String> arguments, UnaryOperator<String> suggestion) {
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            String name = name(argument);
            OptionSpec option = options.get(name);
            boolean valueFollows = i + 1 < arguments.size() && !options.containsKey(name(arguments.get(i + 1)));
            if (option == null) {
                unknown(argument, suggestion);
                i += valueFollows && !arguments.get(i + 1).startsWith("-") ? 1 : 0;
            } else if (name.length() < argument.length()) {
                take(option, argument.substring(name.length() + 1));
            } else if (option.arity().max() == 0) {
                take(option, "true");
            } else if (valueFollows) {
                take(option, arguments.get(++i));
            } else {
                mistakes.add(name + ": its value is missing");
            }
        }
    }

    private static String name(String argument) {
        int equals = argument.indexOf('=');
        return equals < 0 ? argument : argument.substring(0, equals);
    }

    private void unknown(String argument, UnaryOperator<String> suggestion) {
        if (!argument.startsWith("-")) {
            if (hasCommands) {
                throw new IllegalArgumentException("no command: " + argument);
            }
            mistakes.add("'" + argument + "' is no option");
            return;
        }
        mistakes.add("unknown option '" + argument + "'" + suggestion.apply(argument));
        NameSuggester.of(name(argument), options.keySet())
                .flatMap(keys::ofOption)
                .ifPresent(misspelt::add);
    }

    private void take(OptionSpec option, String text) {
        String name = option.names()[0];
        if (name.equals("--config")) {
            file = Path.of(text);
        }
        keys.ofOption(name)
                .ifPresent(key ->
                        values.computeIfAbsent(key, first -> new ArrayList<>()).add(text));
    }

    private List<Setting> settings() {
        return values.entrySet().stream()
                .map(given -> new Setting(
                        given.getKey(),
                        ValueSplitter.given(given.getKey(), given.getValue()),
                        new SettingOrigin(
                                SettingOrigin.Kind.OPTION, given.getKey().option())))
                .toList();
    }
}
