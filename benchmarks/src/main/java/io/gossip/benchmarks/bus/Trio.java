/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.bus;

import io.gossip.benchmarks.bus.Member.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A client and two servers, one at each host of a network. */
final class Trio implements AutoCloseable {
    /** So long no request may be lost until all is well again; the last ones wait for a second. */
    private static final long CALM_MILLIS = 3_000;

    private static final long START_MILLIS = 60_000;

    /** For Hazelcast to move its partitions, and for gossip to learn the rhythm of heartbeats. */
    private static final long SETTLE_MILLIS = 10_000;

    private final Hosts network;
    private final Kind kind;
    private final List<Member> members = new ArrayList<>();
    private final List<Long> startMillis = new ArrayList<>();

    Trio(Hosts network, Kind kind) {
        this.network = network;
        this.kind = kind;
        for (int host = 0; host < 3; host++) {
            members.add(start(host));
        }
        if (!awaitAnswersOf(Set.of(network.host(1), network.host(2)), START_MILLIS)) {
            close();
            throw new IllegalStateException("the members on " + kind + " do not reach one another");
        }
        long begin = System.currentTimeMillis();
        await(() -> System.currentTimeMillis() - begin > SETTLE_MILLIS, START_MILLIS);
    }

    private Member start(int host) {
        Member member = Member.start(network, kind, host, host == 0 ? "ask" : "serve");
        startMillis.add(member.awaitDone());
        return member;
    }

    /** {@return how long each start took, from that of the JVM until it was on the bus} */
    List<Long> startMillis() {
        return startMillis;
    }

    Member member(int host) {
        return members.get(host);
    }

    /** Stops a server in good order; returns how long that took. */
    long leave(int host) {
        long millis = members.get(host).obey("leave");
        members.get(host).awaitEnd();
        return millis;
    }

    void startAgain(int host) {
        members.set(host, start(host));
    }

    /**
     * What a fault cost the client.
     *
     * @param lost how many requests nobody answered
     * @param lastMillis when the last of them was sent, after the fault; 0 if there was none
     * @param isOver whether none was lost any more when the measurement ended
     */
    record Loss(int lost, long lastMillis, boolean isOver) {
        @Override
        public String toString() {
            String time = String.format(Locale.ROOT, "%.1f s", lastMillis / 1e3);
            return lost == 0 ? "0" : lost + (isOver ? " in " + time : " in " + time + ", and on");
        }
    }

    /** Does something to the cluster, and waits until no request is lost any more. */
    Loss lossBy(Runnable fault, long mostMillis) {
        long begin = System.currentTimeMillis();
        fault.run();
        long end = System.currentTimeMillis();
        boolean isOver = await(
                () -> System.currentTimeMillis()
                                - Math.max(end, begin + lossSince(begin).lastMillis())
                        > CALM_MILLIS,
                mostMillis);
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

    /** Waits until the client's requests of half a second go to exactly these; returns whether they did in time. */
    boolean awaitAnswersOf(Set<String> servers, long mostMillis) {
        return await(
                () -> {
                    List<Request> all = members.get(0).requestsSince(System.currentTimeMillis() - 500);
                    return all.size() >= 10
                            && all.stream()
                                    .map(Request::who)
                                    .collect(Collectors.toSet())
                                    .equals(servers);
                },
                mostMillis);
    }

    static boolean await(BooleanSupplier condition, long mostMillis) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > TimeUnit.MILLISECONDS.toNanos(mostMillis)) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return true;
    }

    @Override
    public void close() {
        members.forEach(Member::kill);
    }
}
