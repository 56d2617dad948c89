/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.client.ConnectionOptions;
import io.gossip.cli.config.ConfigEnvironment;
import io.gossip.cli.config.Configuration;
import io.gossip.cli.config.OptionKeys;
import io.gossip.cli.console.Failures;
import io.gossip.cli.console.RunException;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeys;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.source.ConfigFile;
import io.gossip.config.internal.source.FileContent;
import io.gossip.config.internal.source.Setting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.config.internal.source.ValueSplitter;
import io.gossip.config.internal.text.EnvironmentText;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Where the settings of a member come from: a file under the environment under the command line. Only the file may change
 * while the member runs.
 *
 * @param keys what may be set
 * @param file the file; null for none
 * @param environment what the environment sets
 * @param options what the command line sets
 */
public record NodeSources(ConfigKeys keys, @Nullable Path file, ConfigEnvironment environment, List<Setting> options) {
    public NodeSources {
        options = List.copyOf(options);
    }

    /**
     * The sources of a command that was parsed.
     *
     * @param line the command, which has the options of a node
     * @param variables the environment
     * @throws RefusedOption if the environment names a file that cannot be one
     */
    static NodeSources of(CommandLine line, ConfigFileOption given, Map<String, String> variables) {
        return of(given.file, variables, keys -> given(line, keys));
    }

    /** The same, of options that are given otherwise; without a file the environment may name one. */
    static NodeSources of(
            @Nullable Path given, Map<String, String> variables, Function<ConfigKeys, List<Setting>> options) {
        ConfigKeys keys = known();
        Set<String> others = new TreeSet<>(ConnectionOptions.VARIABLES);
        others.add(ConfigFileOption.VARIABLE);
        ConfigEnvironment environment = ConfigEnvironment.read(variables, keys, others);
        Path file = given != null ? given : path(variables.getOrDefault(ConfigFileOption.VARIABLE, ""));
        return new NodeSources(keys, file, environment, options.apply(keys));
    }

    /** {@return all that a node can be told} */
    public static ConfigKeys known() {
        CommandSpec spec = CommandSpec.forAnnotatedObject(new NodeOptions());
        return OptionKeys.of(spec, Map.of("interval-ms", "gossip-interval", "life-line-port", "peer-port"));
    }

    /**
     * Reads the file and lays the rest over it.
     *
     * @return what is set; its problems tell what in the file is no setting
     * @throws RunException if the file cannot be read
     * @throws ConfigException if the rest is wrong as well
     */
    Configuration read() {
        try {
            return under(content());
        } catch (RunException unreadable) {
            List<String> all = mistakes(List.of(), Set.of());
            throw all.size() == 1 ? unreadable : new ConfigException(all);
        }
    }

    /**
     * Looks for all that is wrong.
     *
     * @param typed what is wrong with the command line itself
     * @param misspelt keys that it was to set, as far as can be told
     * @return a line each
     */
    List<String> mistakes(List<String> typed, Set<ConfigKey> misspelt) {
        FileContent content;
        try {
            content = content();
        } catch (RunException unreadable) {
            content = new FileContent(List.of(), unreadable.lines(), Set.of(), false, "");
        }
        try {
            NodeConfiguration.of(under(content.beside(typed, misspelt)));
            return List.of();
        } catch (ConfigException wrong) {
            return wrong.problems();
        } catch (RunException unreadable) {
            return unreadable.lines();
        }
    }

    private FileContent content() {
        try {
            return file == null ? FileContent.empty() : ConfigFile.read(file, keys);
        } catch (IOException unreadable) {
            throw new RunException("cannot read " + file + ": " + Failures.reason(unreadable), unreadable);
        }
    }

    private Configuration under(FileContent content) {
        return Configuration.layered(keys, List.of(content.settings(), environment.settings(), options))
                .with(content);
    }

    /** {@return the files whose content matters: the one of the settings, and those of tokens that a configuration names} */
    List<Path> files(Configuration configuration) {
        Stream<Path> tokens = Stream.of("--read-token-file", "--write-token-file")
                .flatMap(option -> keys.ofOption(option).flatMap(configuration::setting).stream())
                .flatMap(setting -> setting.values().stream())
                .map(Path::of);
        return Stream.concat(Stream.ofNullable(file), tokens).toList();
    }

    private static List<Setting> given(CommandLine line, ConfigKeys keys) {
        List<Setting> settings = new ArrayList<>();
        for (OptionSpec option : line.getParseResult().matchedOptions()) {
            String name = option.names()[0];
            keys.ofOption(name)
                    .ifPresent(key -> settings.add(new Setting(
                            key,
                            ValueSplitter.given(key, option.originalStringValues()),
                            new SettingOrigin(SettingOrigin.Kind.OPTION, name))));
        }
        return settings;
    }

    private static @Nullable Path path(String variable) {
        String text = EnvironmentText.unquoted(variable);
        try {
            return text.isBlank() ? null : Path.of(text);
        } catch (InvalidPathException e) {
            throw new RefusedOption(ConfigFileOption.VARIABLE, "not a file name in this locale", e);
        }
    }
}
