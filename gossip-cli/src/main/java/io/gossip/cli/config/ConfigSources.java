/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.config.internal.fileparser.ConfigFileReader;
import io.gossip.config.internal.fileparser.SettingSources;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.transport.internal.option.Settings;
import io.gossip.web.TokenRole;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sources of the program's configuration, with their failures as errors of a command. Only the file can change while the member runs.
 *
 * @param file the configuration file, or null if there is none
 * @param sources the other sources
 * @param credentials the variables that hold credentials
 */
public record ConfigSources(@Nullable Path file, SettingSources sources, CredentialSources credentials) {
    /** {@return sources that consist only of a file} */
    public static ConfigSources ofFile(Path file) {
        return of(file, Map.of(), List.of());
    }

    /**
     * Returns the sources of a command.
     *
     * @param fileFlag the value of {@code --config}, or null to use {@code GOSSIP_CONFIG}
     * @throws InvalidOptionException if that variable is not a valid path
     */
    static ConfigSources of(@Nullable Path fileFlag, Map<String, String> variables, List<RawSetting> flags) {
        Path file = fileFlag != null ? fileFlag : path(SettingSources.fileName(variables));
        return new ConfigSources(
                file, SettingSources.of(Settings.OF_PROGRAM, variables, flags), CredentialSources.of(variables));
    }

    /**
     * Reads the file and layers the other sources over it. Blocks.
     *
     * @return the configuration, which is not validated yet
     * @throws CommandException if the file cannot be read
     * @throws ConfigException if the file cannot be read and the other sources have errors too
     */
    public LayeredConfiguration read() {
        try {
            return layeredOver(readFile());
        } catch (CommandException unreadable) {
            List<String> errors = allErrors(List.of(), Set.of());
            throw errors.size() == 1 ? unreadable : new ConfigException(errors);
        }
    }

    /**
     * Validates all sources and returns their errors.
     *
     * @param usageErrors errors in the syntax of the command line, which are listed first
     * @param misspelled the keys that unknown flags probably stand for
     */
    List<String> allErrors(List<String> usageErrors, Set<ConfigKey> misspelled) {
        ParsedConfigFile content;
        try {
            content = readFile();
        } catch (CommandException unreadable) {
            content = ParsedConfigFile.failed(unreadable.lines());
        }
        try {
            ValidatedNodeConfig.of(layeredOver(content.withErrors(usageErrors, misspelled)), credentials);
            return List.of();
        } catch (ConfigException invalid) {
            return invalid.errors();
        } catch (CommandException unreadable) {
            return unreadable.lines();
        }
    }

    /** {@return a warning for each variable and system property that looks like a setting, but is ignored} */
    public List<String> warnings(Properties properties) {
        Stream<String> names = Stream.concat(
                Stream.of(ConfigKey.PROPERTY_PREFIX + "config"),
                Settings.ALL.all().stream().map(ConfigKey::property));
        Stream<String> ofProperties = names.filter(name -> properties.getProperty(name) != null)
                .map(name -> "Ignoring system property " + name + ", because only applications read system properties."
                        + " Use a flag, an environment variable or the configuration file");
        return Stream.concat(sources.environment().warnings().stream(), ofProperties)
                .toList();
    }

    /** {@return the token files that a configuration names} */
    public static List<Path> tokenFiles(LayeredConfiguration configuration) {
        return Stream.of(TokenRole.values())
                .flatMap(role ->
                        configuration.setting(Settings.key(WebOptionsTranslator.tokenFileOption(role))).stream())
                .flatMap(setting -> setting.values().stream())
                .map(Path::of)
                .toList();
    }

    private LayeredConfiguration layeredOver(ParsedConfigFile content) {
        return sources.layeredOver(content.withErrors(sources.environment().errors(), Set.of()));
    }

    private ParsedConfigFile readFile() {
        try {
            return sources.readFile(file);
        } catch (IOException unreadable) {
            throw new CommandException(
                    "cannot read the configuration file " + file + ": " + FailureMessageFormatter.reason(unreadable)
                            + ". Check the path and the file's permissions",
                    unreadable);
        }
    }

    private static @Nullable Path path(String text) {
        try {
            return text.isBlank() ? null : Path.of(text);
        } catch (InvalidPathException e) {
            throw new InvalidOptionException(ConfigFileReader.VARIABLE, FailureMessageFormatter.reason(e), e);
        }
    }
}
