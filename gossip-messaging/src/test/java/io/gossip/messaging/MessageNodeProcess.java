/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A member in a separate JVM, which a test can kill. It prints each received message on one line. Micrometer is removed
 * from its class path, which verifies that the dependency is optional.
 */
final class MessageNodeProcess implements AutoCloseable {
    private final Process process;
    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

    MessageNodeProcess(String nodeId, String seedNode, int gossipPort) {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("micrometer"))
                .collect(Collectors.joining(File.pathSeparator));
        try {
            process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx128m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            classPath,
                            MessageNodeProcess.class.getName(),
                            nodeId,
                            seedNode,
                            Integer.toString(gossipPort))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread reader = new Thread(this::read);
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
            }
        } catch (IOException killed) {
            // the process was killed, so there is no more output
        }
    }

    /** Returns the lines printed so far. The last one may be truncated if the process was killed. */
    List<String> delivered() {
        return List.copyOf(lines);
    }

    /** Kills the process without running shutdown hooks or flushing output. */
    void kill() {
        process.destroyForcibly();
        Waiting.until(() -> !process.isAlive(), () -> "still alive");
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
                .setGossipIntervalMillis(100);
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
