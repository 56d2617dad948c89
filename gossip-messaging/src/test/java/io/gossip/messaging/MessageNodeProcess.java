/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A member in a separate JVM, which a test can kill. It prints each received message on one line. Micrometer is removed
 * from its class path, which verifies that the dependency is optional.
 */
final class MessageNodeProcess extends ChildProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);

    private final CompletableFuture<Void> outputEnded = new CompletableFuture<>();
    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

    MessageNodeProcess(String nodeId, String seedNode, int gossipPort) {
        super(nodeId, command(nodeId, seedNode, gossipPort), ProcessBuilder.Redirect.INHERIT, TIMEOUT);
        readLines(lines::add, () -> outputEnded.complete(null));
    }

    private static List<String> command(String nodeId, String seedNode, int gossipPort) {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("micrometer"))
                .collect(Collectors.joining(File.pathSeparator));
        return java(
                List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", classPath),
                MessageNodeProcess.class,
                List.of(nodeId, seedNode, Integer.toString(gossipPort)));
    }

    /** Returns the lines printed so far. The last one may be truncated if the process was killed. */
    List<String> delivered() {
        return List.copyOf(lines);
    }

    /** Kills the process, and waits until everything that it has printed is {@link #delivered}. */
    @Override
    public void kill() {
        super.kill();
        Waiting.result(TIMEOUT, "the output of " + name(), outputEnded);
    }

    @Override
    public void close() {
        kill();
    }

    static GossipOptions gossip(String nodeId, int port, String seedNode) {
        GossipOptions gossip = new GossipOptions().setAddressPrefix(nodeId);
        gossip.getNode()
                .setNodeId(nodeId)
                .setClusterId("processes")
                .setListenAddress("127.0.0.1:" + port)
                .setSeedNodes(List.of(seedNode))
                .setGossipIntervalMillis(100)
                .setPhiThreshold(1_000);
        return gossip;
    }

    /** Runs the member. The arguments are {@code nodeId seedNode gossipPort}. */
    public static void main(String[] args) {
        MessageNodeOptions options =
                new MessageNodeOptions(gossip(args[0], Integer.parseInt(args[2]), args[1]), MessagingCluster.options());
        MessageNode.start(Vertx.vertx(), options)
                .onSuccess(node -> node.incoming()
                        .handler(message -> System.out.println(message.sender().nodeId() + " " + message.payload())))
                .onFailure(failure -> {
                    System.err.println(failure);
                    System.exit(1);
                });
    }
}
