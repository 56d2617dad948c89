/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.eventbus.internal.vertx.Deployments;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.BlockedClose;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets the members of a closing Vert.x instance stop after its other verticles, which may write keys in their {@code stop()}.
 *
 * <p>Vert.x stops all verticles at once, except that a parent stops after its children. A member therefore waits for every verticle
 * that does not in turn wait for a member, which leaves out all members and their ancestors.
 *
 * <p>Vert.x awaits each top-level deployment, but gives up a whole tree at its first failed {@code stop()}, and would end the event
 * loops under a member that still waits. So a member with a parent has a top-level {@link CloseGuard}, which ends when the member has.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class StopOrder {
    private static final Logger LOG = VertxAwareLoggerFactory.of(StopOrder.class);

    /** A step of a stop that takes longer logs what it waits for. */
    public static final long NOTICE_MILLIS = 2_000;

    static final long LIMIT_SECONDS = 10;
    private static final long LIMIT_MILLIS = LIMIT_SECONDS * 1_000;
    private static final long POLL_MILLIS = 10;

    /** A shorter wait changes nothing for the other members, because the leave follows so soon. */
    private static final long BRIEF_MILLIS = 250;

    /** Covers the wait and the leave. A member never stops if a child of its own has failed to. */
    private static final long GUARD_MILLIS = 2 * LIMIT_MILLIS;

    private static final String DELAYED =
            "This member delays its stop for up to " + LIMIT_SECONDS + " s, until these verticles have stopped: ";
    private static final String GIVEN_UP =
            "This member stops after waiting " + LIMIT_SECONDS + " s for other verticles, so their"
                    + " later writes fail. Check the stop() of these verticles and of their children: ";

    private final Vertx vertx;

    /** The contexts of the members and of their guards, with their close hooks, which Vert.x may hold only weakly. */
    private final Map<Context, Closeable> last = new ConcurrentHashMap<>();

    private StopOrder(Vertx vertx) {
        this.vertx = vertx;
    }

    public static StopOrder of(Vertx vertx) {
        return PerVertx.get(vertx, StopOrder.class.getName(), StopOrder.class, () -> new StopOrder(vertx));
    }

    /** Adds a member that has started, until its deployment ends. */
    public Future<Void> add(Context member) {
        if (member.deploymentID() == null) {
            return Future.succeededFuture(); // the admin server runs its verticles itself
        }
        if (!Deployments.hasParent(member)) {
            return exempt(member, Future::succeededFuture);
        }
        CloseGuard guard = new CloseGuard();
        // The guard has no parent, because this context has no verticle. It fails to deploy only if Vert.x is closing.
        return LastingContext.beside(member)
                .call(() -> vertx.deployVerticle(guard))
                .transform(deployed -> exempt(member, deployed.succeeded() ? guard::release : Future::succeededFuture));
    }

    /** A close hook also runs where {@code stop()} does not, as when the start of a subclass fails. */
    private Future<Void> exempt(Context verticle, Supplier<Future<Void>> atEnd) {
        Closeable hook = ended -> {
            forget(verticle);
            atEnd.get().onComplete(ended);
        };
        last.put(verticle, hook);
        return Deployments.addCloseHook(verticle, hook) ? Future.succeededFuture() : Future.future(hook::close);
    }

    /** In a close, a member or guard stays exempt while it stops, because another member may begin to wait only then. */
    private void forget(Context context) {
        if (!Deployments.areAllStopping(vertx)) {
            last.remove(context);
        }
    }

    /**
     * {@return succeeds when a member may stop} Unless Vert.x is closing, it has succeeded already.
     *
     * @param onDelay runs once if the wait is not brief
     */
    public Future<Void> awaitTurn(Context member, Runnable onDelay) {
        if (!last.containsKey(member) || !isClosingInOrder()) {
            return Future.succeededFuture();
        }
        Deployments others = Deployments.independentOf(vertx, last.keySet());
        LastingContext loop = LastingContext.beside(member);
        return loop.call(() -> await(others, loop, onDelay));
    }

    /** After {@code System.exit} on a thread of Vert.x, some verticles never stop, and the process must not wait for them. */
    private boolean isClosingInOrder() {
        return Deployments.areAllStopping(vertx) && !BlockedClose.isUnderWay(vertx);
    }

    private Future<Void> await(Deployments others, LastingContext loop, Runnable onDelay) {
        Supplier<List<String>> awaited = () -> isClosingInOrder() ? others.running() : List.of();
        TimerHandle delayed = loop.setTimer(BRIEF_MILLIS, onDelay);
        TimerHandle notice = loop.setTimer(NOTICE_MILLIS, () -> log(Level.INFO, DELAYED, awaited.get()));
        // The limit of a poll counts turns, which take longer on a busy machine.
        return loop.within(LIMIT_MILLIS, loop.poll(() -> awaited.get().isEmpty(), POLL_MILLIS, LIMIT_MILLIS))
                .otherwiseEmpty()
                .andThen(ended -> {
                    delayed.cancel();
                    notice.cancel();
                    log(Level.WARNING, GIVEN_UP, awaited.get());
                });
    }

    private static void log(Level level, String text, List<String> verticles) {
        if (!verticles.isEmpty()) {
            LOG.log(level, text + String.join(", ", verticles));
        }
    }

    /** Keeps a closing Vert.x instance running until a member has stopped. */
    private final class CloseGuard extends VerticleBase {
        private final Promise<Void> released = Promise.promise();

        @Override
        public Future<?> start() {
            return exempt(context, Future::succeededFuture);
        }

        Future<Void> release() {
            released.tryComplete();
            return Deployments.areAllStopping(vertx)
                    ? Future.succeededFuture()
                    : vertx.undeploy(deploymentID()).otherwiseEmpty(); // the application may have undeployed it
        }

        @Override
        public Future<?> stop() {
            return isClosingInOrder()
                    ? LastingContext.beside(context)
                            .within(GUARD_MILLIS, released.future())
                            .otherwiseEmpty()
                    : Future.succeededFuture();
        }
    }
}
