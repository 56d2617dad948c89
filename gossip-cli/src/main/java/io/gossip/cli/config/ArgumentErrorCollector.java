/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.text.NameSuggester;
import io.gossip.transport.internal.option.Settings;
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
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses a command line again after picocli has stopped at its first error. This parser continues after errors, so that
 * all of them can be reported at once, together with those in the environment and the file.
 */
public final class ArgumentErrorCollector {
    private final Map<String, OptionSpec> options;
    private final ConfigKeyCatalog keys = Settings.OF_PROGRAM;
    private final Map<ConfigKey, List<String>> values = new LinkedHashMap<>();
    private final List<String> errors = new ArrayList<>();
    private final Set<ConfigKey> misspelled = new LinkedHashSet<>();
    private @Nullable Path file;

    private final boolean hasCommands;

    private ArgumentErrorCollector(CommandSpec command) {
        options = command.optionsMap();
        hasCommands = !command.subcommands().isEmpty();
    }

    /**
     * Returns all errors in a command's configuration.
     *
     * @param first the error that picocli found
     * @param arguments all arguments of the program
     * @param suggestion returns the text to append to the error about an unknown flag
     * @return one line per error; empty if the command has no configuration flags or the error is of another kind
     */
    public static List<String> errors(
            ParameterException first, List<String> arguments, UnaryOperator<String> suggestion) {
        CommandSpec command = first.getCommandLine().getCommandSpec();
        boolean hasConfigFlags =
                command.mixins().values().stream().anyMatch(mixin -> mixin.userObject() instanceof ConfigFlags);
        boolean isSyntaxError = first.getArgSpec() != null
                || first instanceof UnmatchedArgumentException
                || first instanceof MissingParameterException
                || first instanceof OverwrittenOptionException;
        if (!hasConfigFlags || !isSyntaxError) {
            return List.of();
        }
        int from = command.parent() == null ? 0 : arguments.indexOf(command.name()) + 1;
        ArgumentErrorCollector parser = new ArgumentErrorCollector(command);
        try {
            parser.read(arguments.subList(from, arguments.size()), suggestion);
            return ConfigSources.of(parser.file, System.getenv(), parser.settings())
                    .allErrors(parser.errors, parser.misspelled);
        } catch (IllegalArgumentException notAboutFlags) {
            return List.of();
        }
    }

    /** Throws if an argument looks like a misspelled command, because the flags then belong to that command. */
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
                addValue(option, argument.substring(name.length() + 1));
            } else if (option.arity().max() == 0) {
                addValue(option, "true");
            } else if (valueFollows) {
                addValue(option, arguments.get(++i));
            } else {
                errors.add(name + ": the value is missing");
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
                throw new IllegalArgumentException("unknown command: " + argument);
            }
            errors.add("unexpected argument '" + argument + "': put its option before it, or remove it");
            return;
        }
        errors.add("unknown option '" + argument + "'" + suggestion.apply(argument));
        NameSuggester.of(name(argument), options.keySet())
                .flatMap(keys::findByFlag)
                .ifPresent(misspelled::add);
    }

    private void addValue(OptionSpec option, String text) {
        String name = option.names()[0];
        if (name.equals(ConfigFlags.FILE_FLAG)) {
            file = Path.of(text);
        }
        keys.findByFlag(name)
                .ifPresent(key ->
                        values.computeIfAbsent(key, first -> new ArrayList<>()).add(text));
    }

    private List<RawSetting> settings() {
        return values.entrySet().stream()
                .map(given -> RawSetting.ofArguments(
                        given.getKey(), given.getValue(), given.getKey().flag()))
                .toList();
    }
}
