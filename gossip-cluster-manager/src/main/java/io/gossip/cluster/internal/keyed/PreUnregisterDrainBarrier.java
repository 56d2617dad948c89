/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import io.gossip.transport.internal.environment.Environment;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.spi.cluster.ClusterManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Delays the unregistration of a consumer that has given up its keys until no member uses it. A fixed delay would lose
 * requests whenever a sender or the handler is slow, so the consumer's member asks each sender instead. The response
 * follows the sender's earlier messages on the same connection, so messages without a reply have arrived by then too.
 *
 * <p><b>Threads:</b> thread-safe. It works on a context that belongs to no verticle.
 */
public final class PreUnregisterDrainBarrier {
    private static final String SENDER_PREFIX = "gossip.keyed-sender/";
    /** A documented limit of a stop, which must not grow. The consumer stops in any case. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** The wait for the first response. It doubles after a failure, or a slow sender could never confirm. */
    private static final long RESPONSE_TIMEOUT_MILLIS = 1_000;

    private static final long POLL_MILLIS = 10;

    private final Vertx vertx;
    private final Context context;
    private final Environment environment;
    private final ClusterManager manager;
    private final Supplier<List<String>> reachable;
    private final KeyedBusRoutingRegistry routes;
    private final AtomicBoolean responding = new AtomicBoolean();

    PreUnregisterDrainBarrier(
            Context context, ClusterManager manager, Supplier<List<String>> reachable, KeyedBusRoutingRegistry routes) {
        this.vertx = context.owner();
        this.context = context;
        this.environment = Environment.of(context.owner());
        this.manager = manager;
        this.reachable = reachable;
        this.routes = routes;
    }

    /** Starts to respond to stopping consumers. Members that never call this send nothing, and are not waited for. */
    public void startResponding() {
        if (responding.compareAndSet(false, true)) {
            context.runOnContext(now -> vertx.eventBus()
                    .<String>consumer(
                            SENDER_PREFIX + manager.getNodeId(), query -> query.reply(routes.uses(query.body()))));
        }
    }

    /** {@return completes when no member uses the consumer; fails with {@link TimeoutException} after 5 s} */
    public Future<Void> await(String consumerAddress) {
        long deadlineNanos = environment.nanoTime() + TIMEOUT.toNanos();
        Promise<Void> drained = Promise.promise();
        context.runOnContext(now -> {
            List<Future<Void>> senders = reachable.get().stream()
                    .map(member -> Future.<Void>future(
                            done -> poll(member, consumerAddress, deadlineNanos, RESPONSE_TIMEOUT_MILLIS, done)))
                    .toList();
            Future.join(senders).<Void>mapEmpty().onComplete(drained);
        });
        return drained.future();
    }

    private void poll(
            String member, String consumerAddress, long deadlineNanos, long timeoutMillis, Promise<Void> done) {
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeoutMillis);
        vertx.eventBus()
                .request(SENDER_PREFIX + member, consumerAddress, options)
                .onComplete(response -> {
                    boolean unused = response.succeeded()
                            ? Boolean.FALSE.equals(response.result().body())
                            : isNoSender(response.cause());
                    if (unused || !reachable.get().contains(member)) {
                        done.complete();
                    } else if (environment.nanoTime() - deadlineNanos >= 0) {
                        done.fail(new TimeoutException("Member " + member + " did not confirm within "
                                + TIMEOUT.toSeconds() + " s that its requests to " + consumerAddress
                                + " were answered. Check that the handler replies to every request,"
                                + " and that the member is reachable on its event bus port"));
                    } else {
                        long remainingMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - environment.nanoTime());
                        long nextMillis = Math.max(
                                RESPONSE_TIMEOUT_MILLIS,
                                Math.min(
                                        response.failed() ? 2 * timeoutMillis : timeoutMillis,
                                        remainingMillis + POLL_MILLIS));
                        vertx.setTimer(
                                POLL_MILLIS, timer -> poll(member, consumerAddress, deadlineNanos, nextMillis, done));
                    }
                });
    }

    private static boolean isNoSender(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
    }
}
