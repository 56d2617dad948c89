/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static java.util.Objects.requireNonNull;

import io.gossip.cli.CommandTreeBuilder;
import io.gossip.cli.console.CommandStreams;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Parses command lines as the program does, without running them. */
final class CommandLines {
    private CommandLines() {}

    /** {@return the configuration sources of the command {@code node} with the given environment and flags} */
    static ConfigSources sources(Map<String, String> variables, String... flags) {
        CommandLine root = CommandTreeBuilder.create(CommandStreams.ofProcess());
        root.parseArgs(Stream.concat(Stream.of("node"), Arrays.stream(flags)).toArray(String[]::new));
        return flagsOf(requireNonNull(root.getSubcommands().get("node"))).sources(variables);
    }

    /** {@return the validated settings of the command {@code node} with the given flags} */
    static MemberLibraryOptions settings(String... flags) {
        return ValidatedNodeConfig.of(sources(Map.of(), flags).read()).member();
    }

    static ConfigFlags flagsOf(CommandLine command) {
        return (ConfigFlags)
                requireNonNull(command.getCommandSpec().mixins().get("flags")).userObject();
    }
}
