/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Overwrites a large consistent map on disk while every member holds a lock, and then kills and restarts all members. Prints a
 * Markdown table. {@code benchmarks/durable state} runs it.
 */
public final class DurableState {
    static final int VALUE_BYTES = 1_000;

    /** The bytes that an entry counts towards {@code max-consistent-bytes}, rounded up. */
    static final int ENTRY_BYTES = VALUE_BYTES + 212;

    private static final int PASSES = 8;
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Map<String, String> rows = new LinkedHashMap<>();

    private DurableState() {}

    /**
     * Runs the benchmark.
     *
     * @param args the sizes of the state in MiB
     */
    public static void main(String[] args) {
        DurableState table = new DurableState();
        for (String size : args) {
            try (Network hosts = Network.loopback();
                    Cluster<MemberDriver> cluster = new Cluster<>("benchmarks", "durable-state")) {
                table.add("state", size + " MiB");
                table.add("---", "---");
                table.measure(cluster, hosts, Long.parseLong(size) << 20);
            }
        }
        table.rows.forEach((name, cells) -> System.out.println("| " + name + " |" + cells));
    }

    private void add(String row, Object cell) {
        rows.merge(row, " " + cell + " |", String::concat);
    }

    private void measure(Cluster<MemberDriver> cluster, Network hosts, long stateBytes) {
        String classPath = System.getProperty("java.class.path");
        List<MemberDriver> members = DurableMember.start(cluster, hosts, 0, classPath, true);
        members.forEach(member -> member.execute("lock"));
        long keys = stateBytes / ENTRY_BYTES;
        JsonObject load = JsonObject.of("writers", 64, "keys", keys, "bytes", VALUE_BYTES, "writes", PASSES * keys);
        CompletableFuture<Long> slowest = CompletableFuture.supplyAsync(
                () -> DurableMember.follower(members).execute("slowest", load));
        watchDirectories(cluster, stateBytes, slowest);
        add("slowest write", TimeUnit.NANOSECONDS.toMillis(slowest.join()) + " ms");
        add(
                "leases lost",
                members.stream().mapToLong(member -> member.execute("lost")).sum());

        members.forEach(MemberDriver::kill);
        long begin = System.nanoTime();
        List<MemberDriver> restarted = DurableMember.start(cluster, hosts, 0, classPath, true);
        add(
                "restart of all, until each has written",
                String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - begin) / 1e9));
        long found = restarted.get(0).execute("size");
        if (found != keys) {
            throw new IllegalStateException("The map has " + found + " of " + keys + " entries after the restart");
        }
    }

    private void watchDirectories(Cluster<?> cluster, long stateBytes, CompletableFuture<?> load) {
        long[] logBytes = new long[DurableMember.MEMBERS];
        long largest = 0;
        int checkpoints = 0;
        while (!load.isDone()) {
            for (int host = 0; host < logBytes.length; host++) {
                File directory = DurableMember.directory(cluster, host).toFile();
                largest = Math.max(
                        largest,
                        Arrays.stream(directory.listFiles())
                                .mapToLong(File::length)
                                .sum());
                long length = new File(directory, "raft.log").length();
                checkpoints += length < logBytes[host] ? 1 : 0;
                logBytes[host] = length;
            }
            LockSupport.parkNanos(SAMPLE_NANOS);
        }
        add("checkpoints of all members", checkpoints);
        add(
                "largest directory",
                String.format(
                        Locale.ROOT, "%d MiB, %.1f times the state", largest >> 20, (double) largest / stateBytes));
    }
}
