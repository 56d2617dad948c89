/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.web.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ten times a second, the next data member writes a map entry and ends a web session. As soon as one of the two is acknowledged, all
 * other members read it.
 */
final class MapTraffic {
    private static final int STEP_MILLIS = 100;

    /** One operation. Its result says whether it was right. */
    static final class Call {
        final Member member;
        final boolean isRead;
        final long invokedMillis;
        final Future<Boolean> result;
        long millis = Long.MAX_VALUE;

        private Call(Member member, boolean isRead, long invokedMillis, Future<Boolean> result) {
            this.member = member;
            this.isRead = isRead;
            this.invokedMillis = invokedMillis;
            this.result = result;
        }

        @Override
        public String toString() {
            return (isRead ? "read" : "write") + " at " + member + " from " + invokedMillis + " ms, which took "
                    + millis + " ms: " + result;
        }
    }

    private final Simulation simulation;
    private final List<Member> members;
    private final List<String> sessions;
    private final List<Call> calls = new ArrayList<>();
    private int steps;

    /** Logs in enough users for some seconds of traffic. */
    MapTraffic(Fleet fleet, int seconds) {
        simulation = fleet.simulation;
        members = List.copyOf(fleet.data);
        sessions = fleet.at(members.get(0), vertx -> {
            GossipSessionStore store = GossipSessionStore.create(vertx);
            List<Session> created = Stream.generate(
                            () -> store.createSession(1_800_000).put("user", "ada"))
                    .limit(seconds * 1_000L / STEP_MILLIS)
                    .toList();
            return Future.all(created.stream().map(store::put).toList())
                    .map(created.stream().map(Session::id).toList());
        });
    }

    void run(int seconds) {
        for (int i = 0; i < seconds * 1_000 / STEP_MILLIS; i++) {
            int step = steps++;
            Member writer = members.get(step % members.size());
            String key = writer.toString();
            String session = sessions.get(step);
            if (!writer.hasEnded()) {
                writeAndRead(
                        writer,
                        vertx -> map(vertx).compose(map -> map.put(key, step)),
                        vertx -> map(vertx).compose(map -> map.get(key)).map(value -> isAtLeast(value, step)));
                writeAndRead(
                        writer,
                        vertx -> GossipSessionStore.create(vertx).delete(session),
                        vertx -> GossipSessionStore.create(vertx).get(session).map(Objects::isNull));
            }
            simulation.sleep(ofMillis(STEP_MILLIS));
        }
    }

    private static boolean isAtLeast(@Nullable Integer value, int step) {
        return value != null && value >= step;
    }

    private static Future<AsyncMap<String, Integer>> map(Vertx vertx) {
        return vertx.sharedData().getAsyncMap("steps");
    }

    private void writeAndRead(
            Member writer, Function<Vertx, Future<Void>> write, Function<Vertx, Future<Boolean>> read) {
        call(writer, false, vertx -> write.apply(vertx).map(true))
                .onSuccess(acknowledged -> simulation.after(
                        Duration.ZERO,
                        () -> members.stream()
                                .filter(reader -> !reader.equals(writer) && !reader.hasEnded())
                                .forEach(reader -> call(reader, true, read))));
    }

    private Future<Boolean> call(Member member, boolean isRead, Function<Vertx, Future<Boolean>> operation) {
        Call call = new Call(member, isRead, nowMillis(), member.call(operation));
        calls.add(call);
        return call.result.andThen(ended -> call.millis = nowMillis() - call.invokedMillis);
    }

    private long nowMillis() {
        return simulation.nowNanos() / 1_000_000;
    }

    /** Waits for the operations of the running members, and {@return them} Each of these members must have read and written. */
    List<Call> finish() {
        do {
            simulation.sleep(ofMillis(STEP_MILLIS));
        } while (calls.stream().anyMatch(call -> !call.member.hasEnded() && !call.result.isComplete()));
        List<Call> finished =
                calls.stream().filter(call -> !call.member.hasEnded()).toList();
        for (boolean isRead : List.of(true, false)) {
            assertThat(finished.stream()
                            .filter(call -> call.isRead == isRead && call.result.succeeded())
                            .map(call -> call.member)
                            .distinct())
                    .hasSameElementsAs(members.stream()
                            .filter(member -> !member.hasEnded())
                            .toList());
        }
        return finished;
    }
}
