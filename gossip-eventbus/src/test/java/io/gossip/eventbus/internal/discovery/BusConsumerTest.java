/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what reflection sees of real consumers, whose fields differ between the versions of Vert.x. */
@Timeout(60)
class BusConsumerTest {
    private static final String ADDRESS = "jobs";

    private final Vertx vertx = Vertx.vertx();
    private final AtomicLong nanos = new AtomicLong();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
    void aRequestIsOpenUntilItsReply(ThreadingModel model) {
        Promise<Message<Object>> received = Promise.promise();
        BusConsumer consumer = deploy(model, received::complete);
        Future<Message<Object>> reply = vertx.eventBus().request(ADDRESS, "job");
        Message<Object> request = received.future().await();
        Deliveries deliveries = requireNonNull(consumer.deliveries());
        assertThat(deliveries.answered().getAsBoolean()).isFalse();

        request.reply(request.body());

        assertThat(deliveries.answered().getAsBoolean()).isTrue();
        assertThat(reply.await().body()).isEqualTo("job");
    }

    @ParameterizedTest
    @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
    void aPausedConsumerIsStalled(ThreadingModel model) {
        BusConsumer consumer = deploy(model, message -> {});
        assertThat(staysStalled(consumer)).isFalse();

        consumer.consumer().pause();
        assertThat(staysStalled(consumer)).isTrue();

        consumer.consumer().resume();
        assertThat(staysStalled(consumer)).isFalse();
    }

    /** Its samples end, and it must not keep the other consumers of its member from getting messages. */
    @Test
    void anUnregisteredConsumerIsNotStalled() {
        BusConsumer consumer = deploy(ThreadingModel.EVENT_LOOP, message -> {});
        consumer.consumer().pause();
        assertThat(staysStalled(consumer)).isTrue();

        consumer.consumer().unregister().await();

        assertThat(consumer.isStalled()).isFalse();
    }

    @Test
    void aSuspendedHandlerIsStalledOnlyIfMessagesWaitBehindIt() {
        Promise<Void> finished = Promise.promise();
        BusConsumer consumer = deploy(
                ThreadingModel.VIRTUAL_THREAD, message -> finished.future().await());

        vertx.eventBus().send(ADDRESS, "first");
        assertThat(staysStalled(consumer)).isFalse();

        vertx.eventBus().send(ADDRESS, "second");
        assertThat(staysStalled(consumer)).isTrue();
        finished.complete();
    }

    private BusConsumer deploy(ThreadingModel model, Handler<Message<Object>> handler) {
        Promise<BusConsumer> watched = Promise.promise();
        vertx.deployVerticle(
                        context -> {
                            watched.complete(BusConsumer.watch(
                                    vertx.eventBus().consumer(ADDRESS, handler), context, nanos::get));
                            return Future.succeededFuture();
                        },
                        new DeploymentOptions().setThreadingModel(model))
                .await();
        return watched.future().await();
    }

    private boolean staysStalled(BusConsumer consumer) {
        for (int second = 0; second < 3; second++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            run(consumer.context(), consumer.check(null));
        }
        return consumer.isStalled();
    }

    private static void run(Context context, Supplier<Future<?>> check) {
        Promise<Void> checked = Promise.promise();
        context.runOnContext(now -> check.get().<Void>mapEmpty().onComplete(checked));
        checked.future().await();
    }
}
