/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import io.gossip.cli.config.ConfigFlags;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.node.DemoCommand;
import io.gossip.cli.node.NodeCommand;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The root command. Without a subcommand it acts as {@code gossip node}, or with {@code --demo} as {@code gossip demo}.
 */
@Command(
        name = "gossip",
        description = "Cluster membership and shared state over gossip. Without a command, runs one member,"
                + " like 'gossip node'.",
        mixinStandardHelpOptions = true,
        versionProvider = GossipCommand.Version.class,
        sortOptions = false,
        commandListHeading = "%nCommands:%n",
        footer = {
            "",
            "Logs go to standard error. GOSSIP_LOG is a comma-separated list of a level (off, error,"
                    + " warn, info, debug or trace), LOGGER=LEVEL pairs, and 'json'.",
            "Exit status: 0 success or graceful shutdown, 1 failure, 2 usage error.",
            "Run 'gossip help COMMAND' for the options of a command."
        })
public final class GossipCommand implements Callable<Integer> {

    @Mixin
    public ConfigFlags flags = new ConfigFlags();

    @Option(names = "--demo", description = "Same as 'gossip demo'.")
    boolean demo;

    @Spec
    @Nullable
    CommandSpec spec;

    private final CommandStreams streams;

    GossipCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        CommandSpec self = Objects.requireNonNull(spec);
        if (self.commandLine().getParseResult().originalArgs().isEmpty()) {
            streams.printError("no command given, so running 'gossip node'. Run 'gossip help' to list the commands");
        }
        if (!demo) {
            return NodeCommand.run(flags, self.commandLine(), streams);
        }
        if (self.commandLine().getParseResult().matchedOptions().size() > 1) {
            throw new ParameterException(
                    self.commandLine(),
                    "--demo cannot be combined with other options. Remove them, or run 'gossip node' with them");
        }
        return new DemoCommand(streams).call();
    }

    /** Reads the version from the manifest of the jar. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"gossip " + (version == null ? "(not packaged)" : version)};
        }
    }
}
