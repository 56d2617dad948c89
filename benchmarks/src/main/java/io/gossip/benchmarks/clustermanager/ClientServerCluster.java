/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.clustermanager.MemberDriver.Request;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A cluster of one client and two servers, each on its own host. */
final class ClientServerCluster implements AutoCloseable {
    /**
     * The cluster has recovered once no request was lost for this long. It includes the request timeout of one second.
     */
    private static final long RECOVERED_AFTER_MILLIS = 3_000;

    private static final long START_MILLIS = 60_000;

    /** The time for Hazelcast to migrate its partitions, and for gossip to learn the heartbeat intervals. */
    private static final long SETTLE_MILLIS = 10_000;

    private final Network network;
    private final ManagerUnderTest kind;
    private final Cluster<MemberDriver> processes = new Cluster<>("benchmarks", "event-bus");
    private final List<MemberDriver> members = new ArrayList<>();
    private final List<Long> startMillis = new ArrayList<>();

    ClientServerCluster(Network network, ManagerUnderTest kind) {
        this.network = network;
        this.kind = kind;
        for (int host = 0; host < 3; host++) {
            members.add(start(host));
        }
        if (!awaitResponsesFrom(Set.of(network.address(1), network.address(2)), START_MILLIS)) {
            close();
            throw new IllegalStateException("The members on " + kind + " did not form a cluster");
        }
        long begin = System.currentTimeMillis();
        await(() -> System.currentTimeMillis() - begin > SETTLE_MILLIS, START_MILLIS);
    }

    private MemberDriver start(int host) {
        MemberDriver member = BusMember.start(processes, network, kind, host, host == 0 ? "ask" : "serve");
        startMillis.add(member.awaitReady());
        return member;
    }

    /** {@return for each member, the time from the start of its JVM until it had joined the event bus} */
    List<Long> startMillis() {
        return startMillis;
    }

    MemberDriver member(int host) {
        return members.get(host);
    }

    void startAgain(int host) {
        members.set(host, start(host));
    }

    /**
     * The requests that the client lost because of a fault.
     *
     * @param lost the number of requests without a response
     * @param lastMillis the time from the fault until the last of them was sent, or 0 if there was none
     * @param isOver whether the losses had stopped when the measurement ended
     */
    record Loss(int lost, long lastMillis, boolean isOver) {
        @Override
        public String toString() {
            String time = String.format(Locale.ROOT, "%.1f s", lastMillis / 1e3);
            return lost == 0 ? "0" : lost + (isOver ? " in " + time : " in " + time + ", ongoing");
        }
    }

    /** Injects a fault, and waits until requests are no longer lost. */
    Loss lossBy(Runnable fault, long timeoutMillis) {
        long begin = System.currentTimeMillis();
        fault.run();
        long end = System.currentTimeMillis();
        boolean isOver = await(
                () -> System.currentTimeMillis()
                                - Math.max(end, begin + lossSince(begin).lastMillis())
                        > RECOVERED_AFTER_MILLIS,
                timeoutMillis);
        Loss loss = lossSince(begin);
        return new Loss(loss.lost(), loss.lastMillis(), isOver);
    }

    private Loss lossSince(long begin) {
        List<Request> lost = members.get(0).requestsSince(begin).stream()
                .filter(Request::isLost)
                .toList();
        long last = lost.stream().mapToLong(Request::sentMillis).max().orElse(begin);
        return new Loss(lost.size(), last - begin, true);
    }

    /** Waits until the requests of the last half second reached exactly these servers. Returns false on timeout. */
    boolean awaitResponsesFrom(Set<String> servers, long timeoutMillis) {
        return await(
                () -> {
                    List<Request> all = members.get(0).requestsSince(System.currentTimeMillis() - 500);
                    return all.size() >= 10
                            && all.stream()
                                    .map(Request::outcome)
                                    .collect(Collectors.toSet())
                                    .equals(servers);
                },
                timeoutMillis);
    }

    static boolean await(BooleanSupplier condition, long timeoutMillis) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return true;
    }

    @Override
    public void close() {
        processes.close();
    }
}
