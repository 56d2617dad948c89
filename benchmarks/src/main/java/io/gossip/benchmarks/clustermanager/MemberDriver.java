/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Starts and controls the process of a member, such as a {@link BusMember}, and collects its output. */
final class MemberDriver extends ChildProcess {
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

    private final BlockingQueue<Long> done = new LinkedBlockingQueue<>();
    private final List<Request> requests = new ArrayList<>();

    /** Starts a command whose output has the format of {@link BusMember}. */
    MemberDriver(Network network, int host, List<String> command, ProcessBuilder.Redirect log) {
        super(network.address(host), network.at(host, command), log, Duration.ofSeconds(TIMEOUT_SECONDS));
        readLines(this::receive, () -> {});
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
        List<String> options = new ArrayList<>(List.of("-Xmx512m"));
        options.addAll(jvmOptions);
        return new MemberDriver(
                network, host, java(options, program, List.of(arguments)), ProcessBuilder.Redirect.DISCARD);
    }

    private void receive(String line) {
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
        writeLine(command);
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
}
