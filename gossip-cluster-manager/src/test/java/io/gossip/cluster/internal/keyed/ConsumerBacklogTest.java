/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test's thread calls the handler. Like a suspended virtual thread, it leaves the context free meanwhile. */
class ConsumerBacklogTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();

    @AfterEach
    void close() {
        result(vertx.close());
    }

    @Test
    void waitsForASuspendedCall() {
        ConsumerBacklog backlog = new ConsumerBacklog(context, Duration.ofHours(1));
        Promise<Void> drained = Promise.promise();

        backlog.watch(message -> {
                    backlog.drained().onComplete(drained);
                    result(Future.<Void>future(reached -> context.runOnContext(reached::complete)));
                    assertThat(drained.future().isComplete()).isFalse();
                })
                .handle("message");

        result(drained.future());
    }

    @Test
    void failsIfACallStaysSuspended() {
        ConsumerBacklog backlog = new ConsumerBacklog(context, Duration.ofMillis(1));

        backlog.watch(message -> assertThat(failure(backlog.drained())).isInstanceOf(TimeoutException.class))
                .handle("message");
    }
}
