/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes every ready member write up to 200 sessions and send up to 20 event bus requests per second. A member gets load until the
 * moment when it is stopped, so writes are in flight then. Only sessions with even numbers are overwritten: the others must survive
 * without the help of a new write.
 */
final class SteadyLoad implements AutoCloseable {
    private static final long TICK_MILLIS = 50;
    private static final int WRITES_PER_TICK = 10;

    private final ProcessCluster cluster;
    private final SessionClient sessions;
    private final int sessionCount;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> ticks;
    private final Set<MemberHandle> busyWriters = ConcurrentHashMap.newKeySet();
    private final Set<List<MemberHandle>> busyRoutes = ConcurrentHashMap.newKeySet();
    private final Set<Integer> inFlight = ConcurrentHashMap.newKeySet();
    private final Queue<String> failedRequests = new ConcurrentLinkedQueue<>();
    private final Queue<String> failedWrites = new ConcurrentLinkedQueue<>();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong acknowledgedWrites = new AtomicLong();
    private final AtomicLong replies = new AtomicLong();
    private int nextSession;
    private int tick;

    SteadyLoad(ProcessCluster cluster, SessionClient sessions, int sessionCount) {
        this.cluster = cluster;
        this.sessions = sessions;
        this.sessionCount = sessionCount;
        ticks = timer.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Waits until more writes and requests have succeeded, and asserts that no request between ready members has failed. */
    void awaitProgress() {
        long writesBefore = writes.get();
        long repliesBefore = replies.get();
        Await.until(() -> {
            if (ticks.isDone()) {
                Await.result("the load", ticks);
            }
            assertThat(writes)
                    .as("successful writes; first failure: %s", failedWrites.peek())
                    .hasValueGreaterThan(writesBefore);
            assertThat(replies)
                    .as("replies; first failure: %s", failedRequests.peek())
                    .hasValueGreaterThan(repliesBefore);
        });
        assertThat(failedRequests).as("failed requests between ready members").isEmpty();
    }

    /** Stops the load, waits for what is in flight, and asserts that all requests and nearly all writes succeeded. */
    void finish() {
        ticks.cancel(false);
        Await.result("the last tick", timer.submit(() -> {}));
        Await.until(() ->
                assertThat(busyWriters).as("members with writes in flight").isEmpty());
        // A request to a member that was killed only ends with its timeout.
        Await.until(() -> assertThat(busyRoutes).as("requests in flight").noneMatch(cluster.members()::containsAll));
        cluster.report(writes + " writes succeeded (" + acknowledgedWrites + " acknowledged by all), "
                + failedWrites.size() + " failed at ready members; " + replies + " requests got replies, "
                + failedRequests.size() + " failed");
        assertThat(failedRequests).as("failed requests between ready members").isEmpty();
        // A write may fail with a timeout if the other members stand still.
        assertThat((long) failedWrites.size())
                .as("failed writes; the first: %s", failedWrites.peek())
                .isLessThan(writes.get() / 10);
    }

    /** Returns the writes that have failed at ready members. */
    List<String> failedWrites() {
        return List.copyOf(failedWrites);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void tick() {
        List<MemberHandle> members = cluster.members();
        tick++;
        for (int i = 0; i < members.size(); i++) {
            write(members.get(i));
            request(members.get(i), members.get((i + tick) % members.size()));
        }
    }

    private void write(MemberHandle writer) {
        if (!busyWriters.add(writer)) {
            return;
        }
        List<Integer> batch = new ArrayList<>();
        for (int i = 0; i < WRITES_PER_TICK; i++) {
            nextSession = nextSession + 2 < sessionCount ? nextSession + 2 : 0;
            if (!sessions.isAwaited(nextSession) && inFlight.add(nextSession)) {
                batch.add(nextSession);
            }
        }
        var _ = sessions.put(writer, batch, SessionClient.BYTES).whenComplete((result, failure) -> {
            boolean ready = cluster.members().contains(writer);
            List<String> outcomes = failure == null ? result.failures() : List.of(failure.toString());
            for (String outcome : outcomes) {
                if (outcome.isEmpty()) {
                    writes.incrementAndGet();
                    acknowledgedWrites.addAndGet(result.acknowledged() ? 1 : 0);
                } else if (ready) {
                    failedWrites.add(writer + ": " + outcome);
                }
            }
            batch.forEach(inFlight::remove);
            busyWriters.remove(writer);
        });
    }

    private void request(MemberHandle sender, MemberHandle receiver) {
        List<MemberHandle> route = List.of(sender, receiver);
        if (!busyRoutes.add(route)) {
            return;
        }
        var _ = sender.request(receiver.name()).whenComplete((reply, failure) -> {
            if (failure == null) {
                replies.incrementAndGet();
            } else if (cluster.members().containsAll(route)) {
                failedRequests.add(sender + " to " + receiver + ": " + failure);
            }
            busyRoutes.remove(route);
        });
    }
}
