/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Writes ten times a second while another member joins, because only a write shows that a member stalls. Confined to one context. */
final class WriteProbe {
    private static final long PERIOD_MILLIS = 100;

    private final Vertx vertx;
    private final Supplier<Future<?>> write;
    private final boolean readsStatus;
    private Future<?> lastWrite = Future.succeededFuture();
    private boolean hasEnded;
    private long timeoutsBefore;
    private long longestNanos;
    private long failures;
    private boolean sawLagging;

    /** With {@code readsStatus}, it also watches the status of this version's cluster manager, which must be on the class path. */
    WriteProbe(Vertx vertx, Supplier<Future<?>> write, boolean readsStatus) {
        this.vertx = vertx;
        this.write = write;
        this.readsStatus = readsStatus;
    }

    WriteProbe start() {
        timeoutsBefore = readsStatus ? writeTimeouts(status()) : 0;
        vertx.setTimer(PERIOD_MILLIS, timer -> probe());
        return this;
    }

    private void probe() {
        if (hasEnded) {
            return;
        }
        vertx.setTimer(PERIOD_MILLIS, timer -> probe());
        readStatus();
        long startNanos = System.nanoTime();
        lastWrite = write.get().andThen(result -> {
            longestNanos = Math.max(longestNanos, System.nanoTime() - startNanos);
            failures += result.failed() ? 1 : 0;
        });
    }

    Future<JsonObject> end() {
        hasEnded = true;
        return lastWrite.transform(done -> {
            readStatus();
            return Future.succeededFuture(JsonObject.of(
                    "longestMillis",
                    TimeUnit.NANOSECONDS.toMillis(longestNanos),
                    "failures",
                    failures,
                    "sawLagging",
                    sawLagging));
        });
    }

    /** A write timeout makes a member lag, perhaps only between two readings. */
    private void readStatus() {
        if (readsStatus) {
            ClusterManagerStatus status = status();
            sawLagging |= !status.laggingMembers().isEmpty() || writeTimeouts(status) > timeoutsBefore;
        }
    }

    private ClusterManagerStatus status() {
        return Health.managerSummary(
                        Objects.requireNonNull(GossipClusterManager.of(vertx).node()))
                .orElseThrow();
    }

    private static long writeTimeouts(ClusterManagerStatus status) {
        return status.timeouts().getOrDefault(ClusterManagerStatus.Operation.WRITE, 0L);
    }
}
