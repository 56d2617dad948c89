/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.clustermanager.MemberDriver.Request;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Processes like {@link DetectionMember} on a {@link Network#switched switch}, and their verdicts about each other. Members are
 * named by their host, and host 0 is the seed node. All times are the epoch milliseconds that the members reported, so
 * they do not depend on how often this class looks.
 */
final class DetectionCluster {
    private static final long TIMEOUT_MILLIS = 90_000;
    private static final int FIRST_PORT = 7_000;
    private static final int PEER_PORT_OFFSET = 1_000;

    /** The totals of all interfaces. Bytes include the Ethernet header. */
    record Traffic(long sentBytes, long sentPackets, long receivedPackets) {}

    private final Network network = Network.switched();
    private final List<String> program;
    private final Cluster<MemberDriver> processes;
    private final MemberDriver[] members;

    /** Each process of a host has another port, so that verdicts about its predecessors do not count for it. */
    private final int[] starts;

    private long countedUntilMillis;

    DetectionCluster(int size, List<String> program, Path logs) {
        this.program = program;
        processes = new Cluster<>("detection", logs);
        members = new MemberDriver[size];
        starts = new int[size];
        network.heal();
        IntStream.range(0, size).forEach(this::start);
        awaitWhole();
        countedUntilMillis = System.currentTimeMillis();
    }

    int size() {
        return members.length;
    }

    void start(int host) {
        starts[host]++;
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(address(host), address(0), Integer.toString(port(host) + PEER_PORT_OFFSET)));
        String name = address(host);
        members[host] = processes.add(name, log -> new MemberDriver(name, network.at(host, command), log));
        members[host].awaitReady();
    }

    MemberDriver member(int host) {
        return members[host];
    }

    void cut(int host) {
        network.drop("ip saddr " + network.address(host), "ip daddr " + network.address(host));
    }

    /** Blocks the peer port of this and all later processes of a host. */
    void blockPeerPort(int host) {
        int first = FIRST_PORT + PEER_PORT_OFFSET;
        network.drop("ip daddr " + network.address(host) + " tcp dport " + first + "-" + (first + PEER_PORT_OFFSET));
    }

    void lose(int percent) {
        network.losePackets(percent);
    }

    void heal() {
        network.heal();
    }

    /** Waits until all others regard a member as live or dead, and returns when the last one began to. */
    OptionalLong awaitVerdict(int host, boolean live) {
        if (!await(() -> others(host).allMatch(other -> regards(other, host, live)), TIMEOUT_MILLIS)) {
            return OptionalLong.empty();
        }
        return others(host)
                .mapToLong(other -> verdicts(other, host).stream()
                        .mapToLong(Request::sentMillis)
                        .max()
                        .orElseThrow())
                .max();
    }

    /** Waits until all members regard each other as live. */
    void awaitWhole() {
        BooleanSupplier isWhole = () ->
                IntStream.range(0, size()).allMatch(host -> others(host).allMatch(other -> regards(other, host, true)));
        for (int attempt = 0; !await(isWhole, TIMEOUT_MILLIS / 9); attempt++) {
            if (attempt == 8) {
                throw new IllegalStateException("The members do not regard each other as live");
            }
            // memberlist leaves it to the application to contact members that it has given up.
            tellAll("rejoin");
        }
    }

    /** Counts the dead verdicts since the last call, for the selected pairs of an observer and a member. */
    long countDeaths(BiPredicate<Integer, Integer> selected) {
        long from = countedUntilMillis;
        long until = System.currentTimeMillis();
        countedUntilMillis = until;
        tellAll("confirm"); // proves that every process runs, and that its earlier output was read
        return IntStream.range(0, size())
                .mapToLong(host -> others(host)
                        .filter(observer -> selected.test(observer, host))
                        .mapToObj(observer -> verdicts(observer, host))
                        .flatMap(List::stream)
                        .filter(verdict -> !isLive(verdict))
                        .filter(verdict -> verdict.sentMillis() >= from && verdict.sentMillis() < until)
                        .count())
                .sum();
    }

    Traffic traffic() {
        List<String[]> rows = new ArrayList<>();
        for (MemberDriver member : members) {
            try {
                Files.readAllLines(Path.of("/proc/" + member.handle().pid() + "/net/dev")).stream()
                        .filter(line -> line.contains(Network.INTERFACE + ":"))
                        .forEach(line -> rows.add(line.strip().split("[: ]+", -1)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new Traffic(sum(rows, 9), sum(rows, 10), sum(rows, 2));
    }

    static void sleepUntil(long epochMillis) {
        try {
            Thread.sleep(Math.max(0, epochMillis - System.currentTimeMillis()));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean await(BooleanSupplier condition, long timeoutMillis) {
        long deadline = System.currentTimeMillis() + timeoutMillis;
        while (!condition.getAsBoolean()) {
            if (System.currentTimeMillis() > deadline) {
                return false;
            }
            sleepUntil(System.currentTimeMillis() + 200);
        }
        return true;
    }

    private static long sum(List<String[]> rows, int column) {
        return rows.stream().mapToLong(row -> Long.parseLong(row[column])).sum();
    }

    private static boolean isLive(Request verdict) {
        return verdict.outcome().startsWith("live");
    }

    private boolean regards(int observer, int host, boolean live) {
        List<Request> verdicts = verdicts(observer, host);
        return !verdicts.isEmpty() && isLive(verdicts.get(verdicts.size() - 1)) == live;
    }

    private List<Request> verdicts(int observer, int host) {
        String ending = " " + address(host);
        return members[observer].requestsSince(0).stream()
                .filter(verdict -> verdict.outcome().endsWith(ending))
                .toList();
    }

    private void tellAll(String command) {
        for (MemberDriver member : members) {
            member.execute(command);
        }
    }

    private IntStream others(int host) {
        return IntStream.range(0, size()).filter(other -> other != host);
    }

    private int port(int host) {
        return FIRST_PORT + starts[host];
    }

    private String address(int host) {
        return network.address(host) + ":" + port(host);
    }
}
