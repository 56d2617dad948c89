/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/** The member processes of one side. Closing it kills them. */
final class SessionCluster implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int MAX_IDLE_POLLS = 20;
    /** The members count as idle when together they use less than this share of one core. */
    private static final double IDLE_CORES = 0.2;

    private static final double IDLE_WORKER_CORES = 0.015;

    private final Side side;
    private final int firstIndex;
    private final RunSettings settings;
    private final Deadline deadline;
    private final List<SessionServerProcess> started = new ArrayList<>();

    /** Two clusters of one side can run at the same time if the indexes of their members differ. */
    SessionCluster(Side side, int firstIndex, RunSettings settings, Deadline deadline) {
        this.firstIndex = firstIndex;
        this.side = side;
        this.settings = settings;
        this.deadline = deadline;
    }

    /**
     * Starts the first member alone, so that the others find a cluster. They start in groups of one per core, because a member that
     * gets too little CPU time may time out in its discovery and form a cluster of its own.
     */
    void start() throws IOException {
        startMember().awaitReady();
        while (started.size() < size()) {
            int groupEnd =
                    Math.min(size(), started.size() + Runtime.getRuntime().availableProcessors());
            while (started.size() < groupEnd) {
                startMember();
            }
            started.forEach(SessionServerProcess::awaitReady);
        }
        awaitStable();
    }

    /** Returns the number of initial members. The last worker is not among them, because its start is measured. */
    private int size() {
        return settings.members() + Math.max(0, settings.workers() - 1);
    }

    /** Starts one more process, at ports that no member has used. */
    SessionServerProcess startMember() throws IOException {
        SessionServerProcess member =
                new SessionServerProcess(side, firstIndex + started.size(), firstIndex, settings, deadline);
        started.add(member);
        return member;
    }

    /** Returns the initial members, without workers and those that join later. */
    List<SessionServerProcess> members() {
        return List.copyOf(started.subList(0, settings.members()));
    }

    /** Lets all members work at once, each on an equal share of the total, and waits for them. */
    void share(int total, BiFunction<SessionServerProcess, Integer, CompletableFuture<String>> work) {
        List<CompletableFuture<String>> shares = new ArrayList<>();
        for (int i = 0; i < settings.members(); i++) {
            shares.add(work.apply(started.get(i), (total + i) / settings.members()));
        }
        shares.forEach(deadline::await);
    }

    long sum(ToLongFunction<SessionServerProcess> figure) {
        return members().stream().mapToLong(figure).sum();
    }

    /**
     * Waits until the cluster consists of the initial members, and then for up to five seconds until they are idle. Rebalancing after
     * one step would otherwise slow down the next one.
     */
    void awaitStable() {
        for (SessionServerProcess member : members()) {
            deadline.pollUntil(POLL_INTERVAL, () -> member.clusterSize() == size());
        }
        for (int i = 0; i < MAX_IDLE_POLLS; i++) {
            long before = cpuNanos();
            deadline.sleep(POLL_INTERVAL);
            if (cpuNanos() - before < (IDLE_CORES + settings.workers() * IDLE_WORKER_CORES) * POLL_INTERVAL.toNanos()) {
                return;
            }
        }
    }

    /** Includes the workers, whose JIT compilers stay busy for a while after each change of the membership. */
    private long cpuNanos() {
        return started.subList(0, size()).stream()
                .mapToLong(SessionServerProcess::cpuNanos)
                .sum();
    }

    @Override
    public void close() {
        started.forEach(SessionServerProcess::kill);
    }
}
