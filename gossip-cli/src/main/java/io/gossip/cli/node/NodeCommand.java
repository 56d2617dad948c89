/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.ConfigFlags;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.web.GossipServer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gossip node}: runs one member until it is stopped. */
@Command(
        name = "node",
        description = {
            "Run one cluster member with its HTTP API.",
            "SIGINT or SIGTERM makes it leave gracefully, and SIGHUP reloads its configuration."
        },
        mixinStandardHelpOptions = true,
        abbreviateSynopsis = true,
        sortOptions = false)
public final class NodeCommand implements Callable<Integer> {

    @Mixin
    ConfigFlags flags = new ConfigFlags();

    @Spec
    @Nullable
    CommandSpec spec;

    private final CommandStreams streams;

    public NodeCommand(CommandStreams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        return run(flags, Objects.requireNonNull(spec).commandLine(), streams);
    }

    /**
     * Runs one member with the parsed flags, the environment and the configuration file. It ends only by throwing.
     *
     * @throws ParameterException if the configuration is invalid
     * @throws CommandException if the member cannot start for another reason, such as a port that is in use
     */
    public static int run(ConfigFlags flags, CommandLine line, CommandStreams streams) {
        try {
            ConfigReloadingMember member = ConfigReloadingMember.of(flags.sources(System.getenv()));
            return ForegroundRunner.run(
                    streams,
                    process -> member.start(process.afterLeave(ShutdownHook::endProcess))
                            .map(NodeCommand::startLines));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(line, String.valueOf(e.getMessage()), e);
        }
    }

    private static List<String> startLines(GossipServer server) {
        LocalMemberHttpUrlBuilder urls = new LocalMemberHttpUrlBuilder(server);
        NodeIdentity self = server.node().self();
        String clusterId = server.options().getGossip().getNode().getClusterId();
        return List.of(
                "node     " + self.nodeId(),
                "started  generation " + Long.toUnsignedString(self.generation()) + " in cluster "
                        + FailureMessageFormatter.oneLine(clusterId),
                "gossip   udp://" + self.gossipAddress(),
                "state    " + urls.url("/"),
                "members  " + urls.url("/members"));
    }
}
