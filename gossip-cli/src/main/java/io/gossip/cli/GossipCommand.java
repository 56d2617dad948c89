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
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The root command. Without a subcommand it acts as {@code gossip node}, or with {@code --demo} as {@code gossip demo}.
 */
@Command(name = "gossip", header = GossipCommand.HELP, mixinStandardHelpOptions = true)
public final class GossipCommand implements Callable<Integer> {
    /** The whole help, which fits on a terminal of 24 lines. */
    static final String HELP = """
            Usage: gossip COMMAND [OPTIONS]
            Commands:
              node, demo                 Run one cluster member, or five as a demo
              members, services          List the members, or the services that they offer
              drain, resume              Take a member's offers out of use, or back in
              keys, get, set, delete     Read and write the keys of a member
              doctor, events             Diagnose a member, or follow the changes
              leave, remove              Make a member leave, or remove a dead one
              config, reload             Check a configuration, or apply a changed one
              secret, identity           Manage shared secrets and signing keys
              group, singletons          Operate the Raft group, or list the singletons
              decode, simulate           Decode a datagram, or simulate a cluster
              help, generate-completion  Explain a command, or set up tab completion

            Examples:
              gossip node --cluster-id shop --seed 10.0.0.1:7280 --secret-file secrets
              gossip members --url http://127.0.0.1:10000

            'gossip help COMMAND' lists its options. 'gossip --version' prints the version.
            Options without a command run a member, like 'gossip node'.
            Logs go to standard error. GOSSIP_LOG is a comma-separated list of a level
            (off, error, warn, info, debug or trace), LOGGER=LEVEL pairs, and 'json'.
            Exit status: 0 success or graceful shutdown, 1 failure, 2 usage error.""";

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
    static String version() {
        String version = Main.class.getPackage().getImplementationVersion();
        return "gossip " + (version == null ? "(not packaged)" : version);
    }
}
