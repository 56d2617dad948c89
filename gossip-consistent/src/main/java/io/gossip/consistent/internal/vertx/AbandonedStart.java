/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.List;
import java.util.Map;

/**
 * Closes what a verticle's {@code start()} opens after its singleton has been given up. Thread-safe.
 *
 * <p>Vert.x does not track the timers, consumers and servers that are created after a deployment has ended, so they would
 * run for ever. The deployment therefore stays open until {@code start()} completes, and is emptied periodically meanwhile.
 */
final class AbandonedStart {
    private static final long SWEEP_MILLIS = 1_000;

    private final ContextInternal verticle;
    private final Runnable abortChildren;
    private final Promise<Void> over = Promise.promise();

    AbandonedStart(ContextInternal verticle, Runnable abortChildren) {
        this.verticle = verticle;
        this.abortChildren = abortChildren;
    }

    /** {@return a future that completes when the deployment must end} A closing Vert.x does not wait for the start. */
    Future<Void> sweepUntil(Future<?> start) {
        CloseFuture vertx = verticle.owner().closeFuture();
        Closeable onClose = completion -> {
            over.tryComplete();
            completion.succeed();
        };
        if (!vertx.add(onClose)) {
            return Future.succeededFuture();
        }
        start.onComplete(done -> over.tryComplete());
        sweep();
        return over.future().onComplete(done -> vertx.remove(onClose));
    }

    private void sweep() {
        if (over.future().isComplete()) {
            return;
        }
        CloseFuture resources = verticle.closeFuture();
        List<?> hooks;
        try {
            hooks = hooksOf(resources);
        } catch (ReflectiveOperationException | InaccessibleObjectException hidden) {
            over.tryComplete(); // only the end of the deployment can close what is open
            return;
        }
        abortChildren.run();
        for (Object each : hooks) {
            if (each instanceof Closeable hook && !isRequest(hook) && resources.remove(hook)) {
                CloseFuture single = new CloseFuture(); // catches what the hook throws
                single.add(hook);
                single.close();
            }
        }
        TimerHandleFactory.setTimer(EventLoops.beside(verticle), SWEEP_MILLIS, this::sweep);
    }

    /** Closing an event bus request only discards its reply, so start(), and with it stop(), would wait for the request's timeout. */
    private static boolean isRequest(Closeable hook) {
        return hook.getClass().getName().equals("io.vertx.core.eventbus.impl.ReplyHandler");
    }

    private static List<?> hooksOf(CloseFuture resources) throws ReflectiveOperationException {
        Field children = CloseFuture.class.getDeclaredField("children");
        children.setAccessible(true);
        synchronized (resources) {
            return children.get(resources) instanceof Map<?, ?> hooks ? List.copyOf(hooks.keySet()) : List.of();
        }
    }
}
