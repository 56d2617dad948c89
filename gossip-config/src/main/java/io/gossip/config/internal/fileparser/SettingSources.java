/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.EnvironmentVariableSettings;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.text.QuoteStripper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reader of a process's settings, for the program and for applications. Arguments override the environment, which overrides the file.
 *
 * @param keys the keys that may be set
 * @param environment the settings in the environment
 * @param arguments the flags of the program, or the system properties of an application
 */
public record SettingSources(
        ConfigKeyCatalog keys, EnvironmentVariableSettings environment, List<RawSetting> arguments) {
    /** Copies the list. */
    public SettingSources {
        arguments = List.copyOf(arguments);
    }

    /** {@return the sources of a process with the given environment variables} */
    public static SettingSources of(ConfigKeyCatalog keys, Map<String, String> variables, List<RawSetting> arguments) {
        return new SettingSources(
                keys, EnvironmentVariableSettings.read(variables, keys, Set.of(ConfigFileReader.VARIABLE)), arguments);
    }

    /** {@return the name of the file in the environment, which is blank if there is none} */
    public static String fileName(Map<String, String> variables) {
        return QuoteStripper.unquoted(variables.getOrDefault(ConfigFileReader.VARIABLE, ""));
    }

    /** {@return the content of a file, which is empty for null} Blocks. */
    public ParsedConfigFile readFile(@Nullable Path file) throws IOException {
        return file == null ? ParsedConfigFile.empty() : ConfigFileReader.read(file, keys);
    }

    /** {@return the other sources layered over the content of the file} The result is not validated yet. */
    public LayeredConfiguration layeredOver(ParsedConfigFile content) {
        return LayeredConfiguration.layered(keys, List.of(content.settings(), environment.settings(), arguments))
                .withFile(content);
    }
}
