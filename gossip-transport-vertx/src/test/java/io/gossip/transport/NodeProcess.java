/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A node in a separate process, with default options apart from its addresses. */
final class NodeProcess implements AutoCloseable {
    private final Process process;
    final String address;

    private NodeProcess(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    static NodeProcess start(String nodeId, String listenAddress, String seedNode) throws IOException {
        return start(nodeId, listenAddress, seedNode, "");
    }

    /** Starts a process with a secret file, unless its name is empty. */
    static NodeProcess start(String nodeId, String listenAddress, String seedNode, String secretFile)
            throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xshare:auto",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        NodeProcess.class.getName(),
                        nodeId,
                        listenAddress,
                        seedNode,
                        secretFile)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        String address = output.readLine();
        if (address == null) {
            throw new IOException(
                    "the process ended with " + process.onExit().join().exitValue());
        }
        return new NodeProcess(process, address);
    }

    public static void main(String[] args) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId(args[0])
                .setListenAddress(args[1])
                .setSeedNodes(List.of(args[2]))
                .setSecretFile(args[3].isEmpty() ? null : args[3]);
        GossipNode node = Waiting.result(GossipNode.start(Vertx.vertx(), options));
        System.out.println(node.listenAddress());
    }

    /** Suspends the process, as a debugger or an overloaded host would. */
    void freeze() throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-STOP", Long.toString(process.pid())).start();
        if (kill.waitFor() != 0) {
            throw new IOException("cannot stop " + process.pid());
        }
    }

    @Override
    public void close() {
        kill();
    }

    /** Sends SIGKILL, and returns when the process has ended. */
    void kill() {
        process.destroyForcibly();
        try {
            if (!process.waitFor(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("still running: " + process);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
