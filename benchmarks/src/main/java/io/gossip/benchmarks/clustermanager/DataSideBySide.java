/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.clustermanager.MemberDriver.Request;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares Vert.x's locks, counters and maps on gossip and on Hazelcast under faults, with three new processes for each
 * trial. It has the requirements of {@link Network}. {@link SharedDataSpeed} measures throughput and latency.
 *
 * <p>{@code benchmarks/record consistent-faults} runs it.
 */
public final class DataSideBySide {
    private static final long TIMEOUT_MILLIS = 120_000;
    private static final int ROLLING_ROUNDS = 2;

    private enum Trial {
        KILL,
        FREEZE,
        ROLLING,
        CUT
    }

    private final ComparisonTable table;
    private final ManagerUnderTest kind;
    private final Network hosts;
    private final Cluster<MemberDriver> processes = new Cluster<>("benchmarks", "consistent-faults");
    private final List<MemberDriver> members = new ArrayList<>();

    private DataSideBySide(ComparisonTable table, ManagerUnderTest kind, Network hosts) {
        this.table = table;
        this.kind = kind;
        this.hosts = hosts;
    }

    /**
     * Runs the trials and prints a Markdown table.
     *
     * @param args optional filters: {@code GOSSIP} or {@code HAZELCAST}, and {@code KILL}, {@code FREEZE},
     *     {@code ROLLING} or {@code CUT}
     * @throws IOException if the jar cannot be read
     */
    public static void main(String[] args) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(args));
        List<Trial> trials = chosen(Trial.values(), arguments);
        List<ManagerUnderTest> kinds = chosen(ManagerUnderTest.values(), arguments);
        if (!arguments.isEmpty()) {
            throw new IllegalArgumentException(arguments + " are unknown arguments. Use "
                    + List.of(ManagerUnderTest.values()) + " and " + List.of(Trial.values()));
        }
        ComparisonTable table = new ComparisonTable();
        Network loopback = Network.loopback();
        for (Trial trial : trials) {
            for (ManagerUnderTest kind : kinds) {
                // gossip does not bind its outgoing connections, so only disconnecting a link partitions them.
                Network hosts = trial == Trial.CUT && kind == ManagerUnderTest.GOSSIP ? Network.switched() : loopback;
                new DataSideBySide(table, kind, hosts).run(trial);
            }
        }
        String row = "classes in addition to Vert.x, compressed";
        table.put(
                row,
                ManagerUnderTest.GOSSIP,
                BusSideBySide.size(
                        name -> name.matches(
                                "(io/gossip/(core|config|common|transport|cluster|consistent)|io/microraft|org/slf4j)/.*|io/airlift/.*")));
        table.put(row, ManagerUnderTest.HAZELCAST, BusSideBySide.size(name -> name.contains("hazelcast")));
        table.print();
    }

    /** Removes the named constants from the arguments and returns them, or returns all constants if none is named. */
    private static <E extends Enum<E>> List<E> chosen(E[] all, List<String> arguments) {
        List<E> named =
                Stream.of(all).filter(one -> arguments.remove(one.name())).toList();
        return named.isEmpty() ? List.of(all) : named;
    }

    private void run(Trial trial) {
        try (processes) {
            for (int host = 0; host < 3; host++) {
                members.add(start(host, 0));
            }
            awaitCluster();
            switch (trial) {
                case KILL -> loseLeader("leader killed", MemberDriver::kill);
                case FREEZE -> loseLeader("leader frozen", MemberDriver::freeze);
                case ROLLING -> rollingRestart();
                case CUT -> cut();
            }
        }
    }

    private MemberDriver start(int host, int other) {
        MemberDriver member =
                DataMember.start(processes, hosts, kind, System.getProperty("java.class.path"), host, other);
        member.awaitReady();
        return member;
    }

    private void awaitCluster() {
        await("a working cluster", () -> members.stream().allMatch(DataMember::isWorking));
    }

    private void await(String what, BooleanSupplier condition) {
        if (!ClientServerCluster.await(condition, TIMEOUT_MILLIS)) {
            throw new IllegalStateException(kind + ": timed out waiting for " + what);
        }
    }

    private MemberDriver leader() {
        return members.stream()
                .filter(member -> member.execute("leads") == 1)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until each member has completed another 300 operations. */
    private void awaitWork(List<MemberDriver> workers) {
        long begin = System.currentTimeMillis();
        await(
                "operations",
                () -> workers.stream()
                        .allMatch(member -> member.requestsSince(begin).size() > 300));
    }

    private void loseLeader(String row, Consumer<MemberDriver> fault) {
        members.forEach(member -> member.execute("load"));
        awaitWork(members);
        MemberDriver leader = leader();
        List<MemberDriver> others =
                members.stream().filter(member -> member != leader).toList();
        long begin = System.currentTimeMillis();
        fault.accept(leader);
        awaitWork(others);
        others.forEach(member -> member.execute("rest"));
        report(row, others, begin);
    }

    /**
     * Stops each member as soon as the previous one has started. Like a server, each finishes its own operations first.
     */
    private void rollingRestart() {
        members.forEach(member -> member.execute("load"));
        awaitWork(members);
        long begin = System.currentTimeMillis();
        for (int turn = 0; turn < 3 * ROLLING_ROUNDS; turn++) {
            int host = turn % 3;
            members.get(host).execute("rest");
            members.get(host).leave();
            members.set(host, start(host, (host + 1) % 3));
            members.get(host).execute("load");
        }
        awaitWork(members);
        members.forEach(member -> member.execute("rest"));
        report("two rolling restarts", processes.all(), begin);
    }

    private void report(String row, List<MemberDriver> workers, long beginMillis) {
        // Includes the operations that were in flight at the fault.
        List<Request> all = workers.stream()
                .flatMap(member -> member.requestsSince(beginMillis - 500).stream())
                .toList();
        long longest = all.stream()
                .filter(request -> !request.isLost())
                .mapToLong(request -> Long.parseLong(request.outcome()))
                .max()
                .orElseThrow();
        table.put(
                row + ": failed operations; slowest success",
                kind,
                String.format(
                        Locale.ROOT,
                        "%d of %,d; %s",
                        all.stream().filter(Request::isLost).count(),
                        all.size(),
                        BusSideBySide.seconds(longest)));
    }

    private void cut() {
        members.get(0).execute("add", 100);
        ClientServerCluster.await(() -> false, 3_000); // lets Hazelcast write its backups
        MemberDriver isolated = leader();
        int host = members.indexOf(isolated);
        MemberDriver other = members.get((host + 1) % 3);
        hosts.disconnect(host);
        List<MemberDriver> sides = List.of(other, isolated);
        await(
                "both sides to detect the partition",
                () -> other.execute("members") == 2 && isolated.execute("members") == 1);
        table.put(
                "leader partitioned: sides that get the same lock",
                kind,
                sides.stream().filter(side -> side.execute("lock") == 1).count());
        table.put(
                "leader partitioned: sides that win the same `putIfAbsent`",
                kind,
                sides.stream().filter(side -> side.execute("win") == 1).count());
        int confirmed = 100
                + (other.execute("add", 10) == DataMember.FAILED ? 0 : 10)
                + (isolated.execute("add", 20) == DataMember.FAILED ? 0 : 20);
        hosts.reconnect(host);
        awaitCluster();
        ClientServerCluster.await(() -> false, 10_000); // Hazelcast merges the data later than the membership.
        table.put(
                "leader partitioned: acknowledged counter value; value after healing",
                kind,
                confirmed + "; " + other.execute("add", 0));
    }
}
