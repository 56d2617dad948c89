/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes a {@link HiccupMember} through pauses, outages and the loss of the leader's machine, on gossip and on Hazelcast, and prints a
 * Markdown table. Each system has a second cluster, in which the affected member holds a lock. A fifth is gossip with a shared secret. All run at
 * once, for about five minutes. It needs root.
 */
public final class Hiccups {
    /** Longer than the failure detection of both systems. Whatever is still open then counts as failed or lost. */
    private static final long SETTLE_SECONDS = 100;

    private static final int WARM_UP = -1;

    private enum Kind {
        PAUSE,
        OUTAGE,
        LOSS
    }

    private record Fault(Kind kind, int seconds) {
        String label() {
            return kind == Kind.LOSS ? "lost machine" : kind.name().toLowerCase(Locale.ROOT) + " of " + seconds + " s";
        }
    }

    private static final List<Fault> FAULTS = List.of(
            new Fault(Kind.PAUSE, 2),
            new Fault(Kind.PAUSE, 8),
            new Fault(Kind.PAUSE, 20),
            new Fault(Kind.OUTAGE, 2),
            new Fault(Kind.OUTAGE, 8),
            new Fault(Kind.OUTAGE, 20),
            new Fault(Kind.LOSS, 20));

    private final Network network;
    private final boolean holdsLock;
    private final List<MemberDriver> members;
    private final List<MemberDriver> running;
    private int trial = WARM_UP;

    private Hiccups(Network network, List<MemberDriver> members, boolean holdsLock) {
        this.network = network;
        this.holdsLock = holdsLock;
        this.members = members;
        this.running = new ArrayList<>(members);
    }

    /**
     * Runs the comparison.
     *
     * @param args none
     * @throws ExecutionException if a cluster has not formed, or has delivered a message twice
     * @throws IOException if the secret cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    public static void main(String[] args) throws ExecutionException, IOException, InterruptedException {
        Path secret = Files.createTempFile("hiccups", ".secret");
        secret.toFile().deleteOnExit();
        Files.writeString(secret, UUID.randomUUID().toString());
        Phaser started = new Phaser(5);
        var gossip = begin(ManagerUnderTest.GOSSIP, false, null, started);
        var gossipHolder = begin(ManagerUnderTest.GOSSIP, true, null, started);
        var gossipSecret = begin(ManagerUnderTest.GOSSIP, false, secret, started);
        var hazelcast = begin(ManagerUnderTest.HAZELCAST, false, null, started);
        var hazelcastHolder = begin(ManagerUnderTest.HAZELCAST, true, null, started);
        System.out.println(
                "| fault | system | failed operations | lost messages | reordered messages | slowest operation, s | slowest message, s"
                        + " | failed requests, three consumers | failed requests, one consumer | failed operations with a lock |");
        System.out.println("|" + " --- |".repeat(10));
        for (int i = 0; i < FAULTS.size(); i++) {
            String label = FAULTS.get(i).label();
            System.out.printf(
                    "| %s | gossip | %s | %s |%n",
                    label, gossip.get().get(i), gossipHolder.get().get(i));
            System.out.printf(
                    "| %s | gossip with a secret | %s | – |%n",
                    label, gossipSecret.get().get(i));
            System.out.printf(
                    "| %s | Hazelcast | %s | %s |%n",
                    label, hazelcast.get().get(i), hazelcastHolder.get().get(i));
        }
    }

    private static FutureTask<List<String>> begin(
            ManagerUnderTest system, boolean holdsLock, @Nullable Path secret, Phaser started) {
        String name = system.name().toLowerCase(Locale.ROOT)
                + (holdsLock ? "-holder" : "")
                + (secret == null ? "" : "-secret");
        FutureTask<List<String>> task = new FutureTask<>(() -> {
            try (Network network = Network.switched();
                    Cluster<MemberDriver> cluster = new Cluster<>("hiccups", name)) {
                for (int host = 0; host < HiccupMember.MEMBERS; host++) {
                    start(system, secret, cluster, network, host).awaitReady();
                }
                started.arriveAndAwaitAdvance();
                return new Hiccups(network, cluster.all(), holdsLock).run(name);
            } finally {
                started.forceTermination();
            }
        });
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private static MemberDriver start(
            ManagerUnderTest system, @Nullable Path secret, Cluster<MemberDriver> cluster, Network network, int host) {
        List<String> options = new ArrayList<>(List.of(
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                DataMember.COMMON_POOL,
                "-Dgossip.expected-members=" + HiccupMember.MEMBERS,
                "-Dgossip.node-id=" + host,
                "-cp",
                System.getProperty("java.class.path")));
        if (secret != null) {
            options.add("-Dgossip.secret-file=" + secret);
        }
        String address = network.address(host);
        // Linux can divide the CPU among sessions. Each member then has an equal share, however many threads the others
        // run.
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(ChildProcess.java(
                options,
                HiccupMember.class,
                List.of(system.name(), address, network.address(0), String.valueOf(host))));
        return cluster.add(address, log -> new MemberDriver(address, network.at(host, command), log));
    }

    /** {@return the cells for each fault} */
    private List<String> run(String name) throws InterruptedException {
        running.forEach(member -> member.execute("start", trial));
        TimeUnit.SECONDS.sleep(10);
        settle();
        List<String> rows = new ArrayList<>();
        for (Fault fault : FAULTS) {
            trial++;
            rows.add(measure(fault));
            System.err.println(name + ", " + fault.label() + ": " + rows.get(trial));
        }
        return rows;
    }

    private String measure(Fault fault) throws InterruptedException {
        if (members.stream().anyMatch(member -> member.execute("members") != members.size())) {
            throw new IllegalStateException("The cluster is incomplete before the " + fault.label());
        }
        int host = (int) members.get(0).execute("leader");
        MemberDriver affected = members.get(host);
        if (holdsLock) {
            affected.execute("lock", trial);
        }
        running.forEach(member -> member.execute("start", trial));
        TimeUnit.SECONDS.sleep(3);
        inject(fault, host);
        TimeUnit.SECONDS.sleep(5);
        settle();
        if (sum(running, "duplicates") > 0) {
            throw new IllegalStateException("A message arrived twice in the " + fault.label());
        }
        if (holdsLock && running.contains(affected)) {
            affected.execute("release");
        }
        String operations = cell(affected, group -> failed(group, "operations"));
        return holdsLock
                ? operations
                : String.join(
                        " | ",
                        operations,
                        cell(affected, group -> String.valueOf(missingMessages(group))),
                        cell(affected, group -> String.valueOf(sum(group, "reordered"))),
                        cell(affected, group -> slowest(group, "operations")),
                        cell(affected, group -> slowest(group, "messages")),
                        cell(affected, group -> failed(group, "shared requests")),
                        cell(affected, group -> failed(group, "single requests")));
    }

    private void inject(Fault fault, int host) throws InterruptedException {
        MemberDriver affected = members.get(host);
        switch (fault.kind()) {
            case PAUSE -> {
                affected.freeze();
                TimeUnit.SECONDS.sleep(fault.seconds());
                affected.resume();
            }
            case OUTAGE -> {
                network.disconnect(host);
                TimeUnit.SECONDS.sleep(fault.seconds());
                network.reconnect(host);
            }
            case LOSS -> {
                network.disconnect(host);
                affected.kill();
                running.remove(affected);
                TimeUnit.SECONDS.sleep(fault.seconds());
            }
        }
    }

    private void settle() throws InterruptedException {
        running.forEach(member -> member.execute("stop"));
        for (int i = 0; i < SETTLE_SECONDS && sum(running, "open") + missingMessages(running) > 0; i++) {
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private String cell(MemberDriver affected, Function<List<MemberDriver>, String> figure) {
        return (running.contains(affected) ? figure.apply(List.of(affected)) : "–") + " / "
                + figure.apply(running.stream()
                        .filter(member -> !member.equals(affected))
                        .toList());
    }

    private long sum(List<MemberDriver> group, String figure) {
        return group.stream().mapToLong(member -> member.execute(figure, trial)).sum();
    }

    private String failed(List<MemberDriver> group, String kind) {
        long all = sum(group, kind);
        if (all == 0) {
            throw new IllegalStateException(group + " began no " + kind);
        }
        long failed = all - sum(group, "successful " + kind);
        return failed == 0 ? "0" : failed + " of " + all;
    }

    private long missingMessages(List<MemberDriver> receivers) {
        return sum(running, "rounds") * HiccupMember.MESSAGES_PER_ROUND * receivers.size()
                - running.stream()
                        .mapToLong(sender -> sum(receivers, "from " + members.indexOf(sender)))
                        .sum();
    }

    private String slowest(List<MemberDriver> group, String kind) {
        long millis = group.stream()
                .mapToLong(member -> member.execute("slowest " + kind, trial))
                .max()
                .orElseThrow();
        return String.format(Locale.ROOT, "%.1f", millis / 1_000.0);
    }
}
