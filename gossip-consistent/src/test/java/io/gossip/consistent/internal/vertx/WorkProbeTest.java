/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkProbeTest {
    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

    @AfterEach
    void close() {
        mayEnd.complete(null);
        vertx.close().await();
    }

    private static WorkProbe.Result probe(Context context) {
        WorkProbe probe = new WorkProbe(Set.of(context));
        Waiting.until(probe::isComplete, () -> "the probe has a result");
        return probe.result();
    }

    @ParameterizedTest
    @CsvSource({"true,", "false,", "true, own", "false, own"})
    void findsABlockingTaskThatOutlivesItsVerticle(boolean isOrdered, @Nullable String pool) {
        CompletableFuture<Context> working = new CompletableFuture<>();
        String id = vertx.deployVerticle(
                        context -> {
                            context.executeBlocking(
                                    () -> {
                                        working.complete(context);
                                        return mayEnd.join(); // ignores the interrupt
                                    },
                                    isOrdered);
                            return Future.succeededFuture();
                        },
                        new DeploymentOptions().setWorkerPoolName(pool))
                .await();
        Context context = working.join();
        Future<Void> undeployed = vertx.undeploy(id);
        if (!isOrdered) { // Vert.x waits for an ordered task
            undeployed.await();
        }

        assertThat(probe(context)).isEqualTo(WorkProbe.Result.BUSY);
        assertThat(probe(vertx.getOrCreateContext())).isEqualTo(WorkProbe.Result.IDLE);

        mayEnd.complete(null);
        undeployed.await();
        Waiting.until(() -> probe(context) == WorkProbe.Result.IDLE, () -> "the verticle is idle");
    }
}
