/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.cluster.internal.vertx.ClusterManagerVertxInternals;
import io.gossip.transport.internal.environment.Environment;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Takes events from the node's event loop to the listeners of a cluster manager, in order. A listener runs on the context that set it.
 *
 * <p>The registration listener that Vert.x sets before {@link #init} is the routing table of the event bus. It runs on a thread of its
 * own. On a shared event loop, one blocked verticle would leave all others with stale routes; on the node's loop, it would run the
 * message codecs of senders that wait for an update. A node listener that was set without a context runs on a worker context, where
 * it can block without delaying a join.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ManagerListenerDispatcher implements NodeListener, RegistrationListener {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;

    /** A listener and the context that set it, if any. */
    private record Bound<L>(L listener, @Nullable Context context) {}

    private final Map<String, Integer> queuedUpdates = new ConcurrentHashMap<>();

    /** The end of the latest lookup of each address, while one is under way. */
    private final Map<String, Future<Void>> lookups = new ConcurrentHashMap<>();

    private volatile Environment.@Nullable Pool routing;
    private volatile @Nullable Context worker;
    private volatile @Nullable Bound<NodeListener> nodes;
    private volatile @Nullable Bound<RegistrationListener> registrations;

    /** Prepares for a join. */
    public void init(Vertx vertx) {
        worker = ClusterManagerVertxInternals.newWorkerContext(vertx);
        routing = Environment.of(vertx).newPool("gossip-routing-thread", 1, Integer.MAX_VALUE);
    }

    /** Ends the thread as soon as it is idle. The executor stays usable for the events that are still on their way. */
    public void release() {
        Environment.Pool pool = routing;
        if (pool != null) {
            pool.release();
        }
    }

    public void nodeListener(@Nullable NodeListener listener) {
        nodes = listener == null ? null : new Bound<>(listener, ClusterManagerVertxInternals.currentRootContext());
    }

    public void registrationListener(@Nullable RegistrationListener listener) {
        registrations = listener == null
                ? null
                : new Bound<>(listener, worker == null ? null : ClusterManagerVertxInternals.currentRootContext());
    }

    /**
     * Passes on the result of a call to the node after the registration listener has seen all updates that preceded it. So a sender
     * finds a consumer whose registration has completed, and no older update replaces the result of a lookup.
     */
    public <T> Future<T> afterUpdates(Future<T> result, Promise<T> caller) {
        result.onComplete(outcome -> {
            Bound<RegistrationListener> bound = registrations;
            executor(bound == null ? null : bound.context()).execute(() -> caller.handle(outcome));
        });
        return caller.future();
    }

    /**
     * Like {@link #afterUpdates}, but also waits until the previous lookup of the address has been handled. The bus queues the messages
     * of all senders behind a lookup, and forgets that queue if the address loses its last consumer. Its next lookup may come from another
     * context, and must not release later messages first.
     */
    public <T> void afterEarlierLookups(String address, Future<T> result, Promise<T> caller, Completable<T> handler) {
        Promise<Void> handled = Promise.promise();
        Completable<T> finish = (found, failure) -> {
            try {
                handler.complete(found, failure);
            } finally {
                lookups.remove(address, handled.future());
                handled.complete();
            }
        };
        caller.future().onComplete(finish);
        Future<Void> previous = lookups.put(address, handled.future());
        Future<T> due = previous == null ? result : previous.transform(done -> result);
        Promise<T> updated = Promise.promise();
        updated.future().onComplete((found, failure) -> {
            try {
                caller.complete(found, failure);
            } catch (RejectedExecutionException e) {
                finish.complete(found, failure); // the caller's worker pool was closed, but other senders still wait
            }
        });
        afterUpdates(due, updated);
    }

    /**
     * An update lists all consumers of an address, so unwanted ones are expensive. The listener of Vert.x answers with a map lookup and
     * is asked here. Any other listener is application code, and is asked only when the update is delivered.
     *
     * <p>An update that is still queued always gets its successor: the listener may want the address again by then, and would keep the
     * outdated list.
     */
    @Override
    public boolean wantsUpdatesFor(String address) {
        Bound<RegistrationListener> bound = registrations;
        return bound != null
                && (queuedUpdates.containsKey(address)
                        || !bound.listener().getClass().getName().startsWith("io.vertx.core.")
                        || bound.listener().wantsUpdatesFor(address));
    }

    @Override
    public void registrationsUpdated(RegistrationUpdateEvent event) {
        Bound<RegistrationListener> bound = registrations;
        if (bound != null) {
            queuedUpdates.merge(event.address(), 1, Integer::sum);
            deliver(bound.context(), "RegistrationListener", () -> {
                try {
                    if (bound.listener().wantsUpdatesFor(event.address())) {
                        bound.listener().registrationsUpdated(event);
                    }
                } finally {
                    queuedUpdates.computeIfPresent(event.address(), (address, count) -> count == 1 ? null : count - 1);
                }
            });
        }
    }

    @Override
    public void nodeAdded(String nodeId) {
        memberChanged(nodeId, true);
    }

    @Override
    public void nodeLeft(String nodeId) {
        memberChanged(nodeId, false);
    }

    private void memberChanged(String nodeId, boolean added) {
        Bound<NodeListener> bound = nodes;
        if (bound == null) {
            return;
        }
        Context context =
                bound.context() == null ? Objects.requireNonNull(worker, "Call init before join") : bound.context();
        // Through the routing thread, so that the bus has the member's routes when the listener is notified.
        routing()
                .execute(() -> deliver(context, "NodeListener", () -> {
                    if (added) {
                        bound.listener().nodeAdded(nodeId);
                    } else {
                        bound.listener().nodeLeft(nodeId);
                    }
                }));
    }

    private void deliver(@Nullable Context context, String listener, Runnable call) {
        try {
            executor(context).execute(() -> {
                try {
                    call.run();
                } catch (RuntimeException failure) {
                    LOG.log(
                            Level.ERROR,
                            "The " + listener
                                    + " that is set on the cluster manager threw an exception, and still receives"
                                    + " later events. Correct the listener where the stack trace points",
                            failure);
                }
            });
        } catch (RejectedExecutionException closed) {
            // The listener's Vert.x instance is closed, so it cannot be notified.
        }
    }

    private Executor executor(@Nullable Context context) {
        return context == null ? routing() : task -> context.runOnContext(now -> task.run());
    }

    private Executor routing() {
        return Objects.requireNonNull(routing, "Call init before join");
    }

    /** Subscribes to both kinds of change. The manager cannot do this itself, because it has to link with Vert.x 4 to reject it. */
    public void listenTo(EventBusMemberAndConsumerRegistry members) {
        members.registrationListener(this);
        members.behindUpdates(task -> {
            Bound<RegistrationListener> bound = registrations;
            deliver(bound == null ? null : bound.context(), "RegistrationListener", task);
        });
        members.roster().listener(this);
    }
}
