/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import static io.gossip.benchmarks.clustermanager.DetectionCluster.sleepUntil;
import static java.lang.System.currentTimeMillis;

import io.gossip.benchmarks.clustermanager.DetectionCluster.Traffic;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The measurements of {@code testing/system/detection} for one system, all in one cluster. It prints the input of {@code
 * benchmarks/table.awk}. The script describes the cases and the settings, and checks the goals.
 */
public final class DetectionRun {
    /** A verdict can follow the end of its cause, so each fault is followed by this much observation. */
    private static final long AFTERMATH_MILLIS = 3_000;

    /** A pause that begins together with the block is a silent host, which nothing can tell from a cut link. */
    private static final long BLOCKED_MILLIS = 10_000;

    private final String system;
    private final DetectionCluster cluster;
    private final Random random = new Random();
    private final int cuts = Integer.getInteger("cuts");
    private final int rounds = Integer.getInteger("rounds");

    /** The member that is replaced, in the cases that need a new one. */
    private final int last;

    private int victims;

    private DetectionRun(String system, DetectionCluster cluster) {
        this.system = system;
        this.cluster = cluster;
        last = cluster.size() - 1;
    }

    /**
     * Runs the cases. The numeric options of the script are system properties.
     *
     * @param args the system's name, the cases with commas between them, a directory for logs, and a member's command
     */
    public static void main(String[] args) {
        List<String> program = List.of(args).subList(3, args.length);
        DetectionRun run = new DetectionRun(
                args[0], new DetectionCluster(Integer.getInteger("members"), program, Path.of(args[2])));
        sleepUntil(currentTimeMillis() + 1_000L * Integer.getInteger("age"));
        for (String name : args[1].split(",", -1)) {
            run.measure(name);
        }
        System.exit(0);
    }

    private void measure(String name) {
        switch (name) {
            case "idle" -> idle();
            case "cut" -> repeat(cuts, this::cut);
            case "new" -> IntStream.range(0, cuts).forEach(round -> cutNewMember());
            case "kill" -> repeat(cuts, ignored -> kill());
            case "freeze" -> repeat(rounds, this::freeze);
            case "pause" -> {
                repeat(rounds, host -> pause(host, 3, ""));
                repeat(rounds, this::pauseBehindNewFirewall);
                pauseBehindOldFirewall();
            }
            case "stall" -> repeat(rounds, this::shortStall);
            case "long-pause" ->
                IntStream.of(4, 6, 10, 14).forEach(seconds -> repeat(rounds, host -> pause(host, seconds, "")));
            case "long-stall" -> IntStream.of(4, 10).forEach(this::longStalls);
            case "loss" -> loss();
            default -> throw new IllegalArgumentException("Unknown case: " + name);
        }
    }

    private void idle() {
        long begin = currentTimeMillis();
        Traffic before = cluster.traffic();
        sleepUntil(begin + 1_000L * Integer.getInteger("seconds"));
        long bytes = cluster.traffic().sentBytes() - before.sentBytes();
        print("idle traffic", "B/member/s", bytes * 1_000 / (currentTimeMillis() - begin) / cluster.size());
        countBystanders(-1);
    }

    private void cut(int host) {
        detect("all detect a cut link", host, cluster::cut);
        cluster.heal();
        recover();
        countBystanders(host);
    }

    private void cutNewMember() {
        sleepUntil(replaceLast() + 2_000);
        print("a new member", "false positives", cluster.countDeaths((observer, host) -> true));
        detect("all detect a cut link 2 s after the join", last, cluster::cut);
        cluster.heal();
        cluster.awaitWhole();
        countBystanders(last);
    }

    private void kill() {
        detect("all detect a killed process", last, host -> cluster.member(host).kill());
        cluster.start(last);
        recover();
        countBystanders(last);
    }

    private void freeze(int host) {
        detect(
                "all give up a frozen process",
                host,
                frozen -> cluster.member(frozen).freeze());
        cluster.member(host).resume();
        recover();
        countBystanders(host);
    }

    private void detect(String row, int host, IntConsumer fault) {
        long begin = currentTimeMillis();
        fault.accept(host);
        OptionalLong end = cluster.awaitVerdict(host, false);
        print(row, "ms", end.isPresent() ? end.getAsLong() - begin : "null");
    }

    private void pause(int host, int seconds, String condition) {
        long begin = currentTimeMillis();
        cluster.member(host).freeze();
        sleepUntil(begin + 1_000L * seconds);
        cluster.member(host).resume();
        recover();
        countAll("a pause of " + seconds + " s" + condition);
    }

    private void pauseBehindNewFirewall(int host) {
        cluster.blockPeerPort(host);
        sleepUntil(currentTimeMillis() + BLOCKED_MILLIS);
        pause(host, 3, ", peer port blocked 10 s before");
        cluster.heal();
    }

    private void pauseBehindOldFirewall() {
        cluster.blockPeerPort(last);
        replaceLast();
        recover();
        repeat(rounds, ignored -> pause(last, 3, ", peer port always blocked"));
        cluster.heal();
    }

    private void shortStall(int host) {
        stall(host, 1_500);
        recover();
        countAll("a stall of 1.5 s");
    }

    private void longStalls(int seconds) {
        long[] slowest = {0};
        repeat(rounds, host -> {
            long end = stall(host, 1_000L * seconds);
            recover();
            long millis = Math.max(0, cluster.awaitVerdict(host, true).orElseThrow() - end);
            slowest[0] = Math.max(slowest[0], millis);
            print("all revive a member after a stall of " + seconds + " s", "ms", millis);
            countBystanders(host);
        });
        print("the slowest revival after a stall of " + seconds + " s", "ms", slowest[0]);
    }

    /** {@return when the stall ended} */
    private long stall(int host, long millis) {
        long end = currentTimeMillis() + millis;
        cluster.cut(host);
        sleepUntil(end);
        cluster.heal();
        return end;
    }

    private void loss() {
        int minutes = Integer.getInteger("minutes");
        String row = minutes + " min at 25 % loss";
        cluster.lose(25);
        Traffic before = cluster.traffic();
        for (int minute = 0; minute < minutes; minute++) {
            sleepUntil(currentTimeMillis() + 60_000);
            countAll(row);
        }
        Traffic after = cluster.traffic();
        cluster.heal();
        long received = after.receivedPackets() - before.receivedPackets();
        print("packets lost", "%", 100 - 100 * received / (after.sentPackets() - before.sentPackets()));
        recover();
        countAll(row);
    }

    /** {@return when all others regarded the new member as live} */
    private long replaceLast() {
        countBystanders(-1);
        cluster.member(last).kill();
        cluster.awaitVerdict(last, false).orElseThrow();
        cluster.start(last);
        return cluster.awaitVerdict(last, true).orElseThrow();
    }

    /** Takes the members in turn, each at a random point of its gossip interval. */
    private void repeat(int times, IntConsumer fault) {
        for (int i = 0; i < times; i++) {
            sleepUntil(currentTimeMillis() + random.nextInt(1_000));
            fault.accept(++victims % cluster.size());
        }
    }

    private void recover() {
        sleepUntil(currentTimeMillis() + AFTERMATH_MILLIS);
        cluster.awaitWhole();
    }

    private void countAll(String row) {
        print(row, "false positives", cluster.countDeaths((observer, host) -> true));
    }

    private void countBystanders(int victim) {
        long count = cluster.countDeaths((observer, host) -> observer != victim && host != victim);
        print("members without a fault", "false positives", count);
    }

    private void print(String row, String unit, Object value) {
        System.out.println(String.join("\t", row, system, unit, value.toString()));
        System.err.println(system + ": " + row + ": " + value + " " + unit);
    }
}
