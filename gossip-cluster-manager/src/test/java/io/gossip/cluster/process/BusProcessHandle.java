/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The test's handle for a {@link BusProcess}. The standard error of the process goes to
 * {@code target/bus-processes.log}.
 */
final class BusProcessHandle {
    private static final long TIMEOUT_SECONDS = 120;
    private static final String END = "has ended";

    private final Process process;
    private final PrintStream commands;
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final String name;
    private final int httpPort;

    private BusProcessHandle(Process process) {
        this.process = process;
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        Thread reader = new Thread(() -> read(process.inputReader(StandardCharsets.UTF_8)), "bus member");
        reader.setDaemon(true);
        reader.start();
        String[] ready = nextResponse().split(" ", -1);
        name = ready[1];
        httpPort = Integer.parseInt(ready[2]);
    }

    /** Starts a member, and waits until it is ready. */
    static BusProcessHandle start(String nodeId, UdpRelay relay) {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                BusProcess.class.getName(),
                nodeId,
                relay.listenAddress(nodeId),
                relay.address(nodeId)));
        command.addAll(relay.addresses());
        try {
            File log = new File("target/bus-processes.log");
            return new BusProcessHandle(new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log))
                    .start());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void read(BufferedReader from) {
        try (from) {
            for (String line = from.readLine(); line != null; line = from.readLine()) {
                responses.add(line);
            }
        } catch (IOException e) {
            responses.add(e.toString());
        }
        responses.add(END);
    }

    private String nextResponse() {
        try {
            String response = responses.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (response == null || response.equals(END)) {
                throw new AssertionError("a member " + (response == null ? "did not respond" : END));
            }
            return response;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** {@return the member's name, which differs after each restart} */
    String name() {
        return name;
    }

    int httpPort() {
        return httpPort;
    }

    /** Makes the member send requests, and returns how many of them each member replied to. */
    String ask(int requests) {
        commands.println("ask " + requests);
        return nextResponse();
    }

    /** {@return the longest detection timeout that the member's failure detector has for another member} */
    Duration detectionTimeout() {
        commands.println("detection-timeout");
        return Duration.ofMillis(Long.parseLong(nextResponse()));
    }

    /** Makes the member leave gracefully, and waits until the process has ended. */
    void leave() {
        commands.println("leave");
        awaitEnd();
    }

    void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    private void awaitEnd() {
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError(name + " does not end");
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void freeze() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    private void signal(String signal) {
        try {
            int status = new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                    .start()
                    .waitFor();
            if (status != 0) {
                throw new AssertionError("cannot send " + signal + " to " + name);
            }
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
