/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.Network;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Starts and controls the process of a member, such as a {@link BusMember}, and collects its output. */
final class MemberDriver {
    private static final long TIMEOUT_SECONDS = 120;

    /**
     * A request, with its send time in epoch milliseconds and its outcome: the responder of a {@link BusMember}, or the
     * milliseconds of a {@link DataMember}. A {@link DetectionMember} reports its verdicts in the same form.
     */
    record Request(long sentMillis, String outcome) {
        boolean isLost() {
            return outcome.equals(BusMember.NO_RESPONSE);
        }
    }

    private final Process process;
    private final PrintStream commands;
    private final BlockingQueue<Long> done = new LinkedBlockingQueue<>();
    private final List<Request> requests = new ArrayList<>();

    private MemberDriver(Process process) {
        this.process = process;
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly)); // also ends a frozen process
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        Thread reader = new Thread(() -> read(process.inputReader(StandardCharsets.UTF_8)), "member");
        reader.setDaemon(true);
        reader.start();
    }

    /** Starts a member on a host. See {@link BusMember#main} for the role. */
    static MemberDriver start(Network network, ManagerUnderTest kind, int host, String role) {
        List<String> jvmOptions = List.of("-cp", System.getProperty("java.class.path"));
        return start(
                network,
                host,
                jvmOptions,
                BusMember.class,
                kind.name(),
                network.address(host),
                network.address(0),
                role);
    }

    /** Starts a program whose output has the format of {@link BusMember}. */
    static MemberDriver start(
            Network network, int host, List<String> jvmOptions, Class<?> program, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(ProcessHandle.current().info().command().orElse("java"), "-XX:+UseSerialGC", "-Xmx512m"));
        command.addAll(jvmOptions);
        command.add(program.getName());
        command.addAll(List.of(arguments));
        return start(network.at(host, command), ProcessBuilder.Redirect.DISCARD);
    }

    /** Starts a command whose output has the format of {@link BusMember}. */
    static MemberDriver start(List<String> command, ProcessBuilder.Redirect log) {
        try {
            return new MemberDriver(
                    new ProcessBuilder(command).redirectError(log).start());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void read(BufferedReader from) {
        try (from) {
            for (String line = from.readLine(); line != null; line = from.readLine()) {
                if (line.startsWith(BusMember.DONE)) {
                    done.add(Long.parseLong(line.substring(BusMember.DONE.length())));
                } else {
                    int blank = line.indexOf(' ');
                    Request request = new Request(Long.parseLong(line.substring(0, blank)), line.substring(blank + 1));
                    synchronized (requests) {
                        requests.add(request);
                    }
                }
            }
        } catch (IOException killed) {
            // The process has ended, so there is no more output.
        }
    }

    /** {@return the result of the last command, or of the start} */
    long awaitDone() {
        try {
            Long amount = done.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (amount == null) {
                throw new IllegalStateException("A member did not respond within " + TIMEOUT_SECONDS + " s");
            }
            return amount;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    long execute(String command) {
        commands.println(command);
        return awaitDone();
    }

    /** {@return the completed requests that were sent at or after the given time} */
    List<Request> requestsSince(long millis) {
        synchronized (requests) {
            return requests.stream()
                    .filter(request -> request.sentMillis() >= millis)
                    .toList();
        }
    }

    long pid() {
        return process.pid();
    }

    void signal(String signal) {
        try {
            new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                    .start()
                    .waitFor();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits until a member that is leaving or was killed has exited. */
    void awaitEnd() {
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    void kill() {
        process.destroyForcibly();
        awaitEnd();
    }
}
