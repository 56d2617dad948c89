/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.Heap;
import io.gossip.testkit.MemberProgram;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.util.function.ToLongFunction;

/** The counterpart of {@link MemberDriver}: a {@link MemberProgram} whose results are numbers, and whose events are timed outcomes. */
final class BenchmarkMember {
    /** The outcome of a request that failed. */
    static final String NO_RESPONSE = "-";

    private BenchmarkMember() {}

    static Vertx join(ClusterManager manager, String host) {
        return MemberProgram.join(manager, new VertxOptions().setEventBusOptions(new EventBusOptions().setHost(host)));
    }

    /** Executes the commands in the calling thread, so they may block. */
    static void serve(long readiness, ToLongFunction<JsonObject> commands) throws IOException {
        MemberProgram.serve(
                JsonObject.of("value", readiness),
                Runnable::run,
                command -> Future.succeededFuture(JsonObject.of("value", commands.applyAsLong(command))));
    }

    static void report(long epochMillis, String outcome) {
        MemberProgram.reportEvent(JsonObject.of("millis", epochMillis, "outcome", outcome));
    }

    static long heapMebibytes() {
        return Heap.bytesAfterGc() >> 20;
    }
}
