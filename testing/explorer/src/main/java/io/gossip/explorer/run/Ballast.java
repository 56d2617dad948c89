/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.cluster.MapFullException;
import io.gossip.consistent.OverloadedException;
import io.gossip.consistent.StateLimitException;
import io.gossip.explorer.history.Burst;
import io.gossip.explorer.history.History;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Writes large values at one member, to reach the product's real thresholds with few operations. */
final class Ballast {
    static final String EVENTUAL = "ballast";
    private static final String CONSISTENT = "consistent-ballast";
    private static final String LARGE = "x".repeat(400_000);
    private static final String MEDIUM = "x".repeat(100_000);

    /** More than the 8 MiB after which Raft takes a snapshot. */
    private static final int WRITES_PER_SNAPSHOT = 23;

    private static final int MAX_UNFINISHED_CHARACTERS = 32 << 20;

    private final Simulation simulation;
    private final History history;
    private final Member member;

    Ballast(Simulation simulation, History history, Member member) {
        this.simulation = simulation;
        this.history = history;
        this.member = member;
    }

    /** {@return whether all writes succeeded} They match no entry, so only the log grows. */
    boolean growLog() {
        return IntStream.range(0, WRITES_PER_SNAPSHOT)
                .allMatch(
                        write -> call(CONSISTENT, map -> map.replace(-1, LARGE)).succeeded());
    }

    /** Fills a map beyond its limit, stays there for some probes of the members' health, and clears it. */
    boolean exhaust(boolean isConsistent, long limitBytes) {
        String name = isConsistent ? CONSISTENT : EVENTUAL;
        if (!call(name, AsyncMap::clear).succeeded()) {
            return false;
        }
        int capacity = (int) (limitBytes / MEDIUM.length());
        List<Future<Void>> writes = IntStream.rangeClosed(0, capacity)
                .mapToObj(key -> call(name, map -> map.put(key, MEDIUM)))
                .toList();
        simulation.sleep(ofMillis(600));
        return finish(
                name,
                isConsistent ? StateLimitException.class : MapFullException.class,
                capacity,
                writes,
                call(name, AsyncMap::size));
    }

    /** Overwrites one entry too often at once. The writes of a member are applied in order, so the last value tells how many were. */
    boolean overload() {
        if (!call(CONSISTENT, AsyncMap::clear).succeeded()) {
            return false;
        }
        int capacity = MAX_UNFINISHED_CHARACTERS / LARGE.length();
        List<Future<Void>> writes = new ArrayList<>();
        call(CONSISTENT, map -> {
            IntStream.rangeClosed(1, capacity + 2).forEach(count -> writes.add(map.put(0, LARGE + count)));
            return Future.join(writes);
        });
        Future<Integer> applied = call(
                CONSISTENT,
                map -> map.get(0).map(value -> value == null ? 0 : Integer.parseInt(value.substring(LARGE.length()))));
        return finish(CONSISTENT, OverloadedException.class, capacity, writes, applied);
    }

    private boolean finish(
            String name, Class<?> rejection, int capacity, List<Future<Void>> writes, Future<Integer> applied) {
        long accepted = writes.stream().filter(Future::succeeded).count();
        long rejected = writes.stream()
                .filter(write -> rejection.isInstance(write.cause()))
                .count();
        Future<Void> again = call(
                name, map -> map.clear().compose(cleared -> map.put(0, MEDIUM)).compose(put -> map.clear()));
        if (applied.succeeded()) {
            history.bursts.add(new Burst(
                    rejection.getSimpleName(),
                    capacity,
                    accepted,
                    writes.size() - accepted - rejected,
                    applied.result(),
                    again.succeeded()));
        }
        return rejected > 0;
    }

    private <T> Future<T> call(String name, Function<AsyncMap<Integer, String>, Future<T>> code) {
        Future<T> result = member.call(
                vertx -> vertx.sharedData().<Integer, String>getAsyncMap(name).compose(code));
        simulation.runUntil(result::isComplete, Injector.WAIT_LIMIT);
        return result;
    }
}
