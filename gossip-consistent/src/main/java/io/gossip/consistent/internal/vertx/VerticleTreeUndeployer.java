/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Undeploys a singleton's verticle with its descendants.
 *
 * <p>Vert.x never stops a verticle whose child fails or hangs in {@code stop()}, so its timers, consumers and servers would outlive
 * the lock. This class therefore undeploys each verticle itself, children first. No API lists the children, and Vert.x detaches a
 * child before it calls its {@code stop()}. So they are found by their private reference to the parent.
 *
 * <p>A closing Vert.x undeploys the tree too, and logs an error for a verticle that someone else has undeployed. It therefore goes
 * first, and this class takes over only where it has not called {@code stop()} soon after the children have ended.
 */
public final class VerticleTreeUndeployer {
    /**
     * Short, because each ancestor of a verticle that fails to stop waits this long while the lease may be running out. If Vert.x
     * is slower, this class stops the verticle in its place.
     */
    private static final long CLOSING_GRACE_MILLIS = 100;

    private final String name;
    private final Logger log;
    private final Consumer<Context> found;
    private final DeploymentContext root;
    private final ContextInternal caller;
    private final Queue<Context> contexts = new ConcurrentLinkedQueue<>();

    /**
     * Creates the tree whose root runs on {@code verticle}. The undeployment needs no event loop but those of the tree.
     * {@code found} is given the context of each descendant before that is stopped.
     */
    public VerticleTreeUndeployer(String name, Context verticle, Consumer<Context> found, Logger log) {
        this.found = found;
        this.name = name;
        this.log = log;
        this.root = ((ContextInternal) verticle).deployment();
        this.caller = (ContextInternal) EventLoops.beside(verticle);
        contexts.add(verticle);
    }

    /** {@return the contexts of the root, and of the descendants that were found when it was stopped} */
    public List<Context> contexts() {
        return List.copyOf(contexts);
    }

    /**
     * Undeploys the tree. The future completes when all verticles have stopped, including those whose undeployment had
     * already begun.
     */
    public Future<?> undeploy() {
        return undeploy(root);
    }

    /** Stops the descendants of a root that failed to start, and closes its resources. */
    public Future<?> rollBack() {
        return undeployChildren(root).transform(done -> close(root));
    }

    /**
     * Keeps closing the resources and children of a root whose {@code start} is pending.
     *
     * @return completes when the caller must {@link #abort}; at once for a root with a named worker pool, because only the end of
     *     the deployment interrupts that pool's threads
     */
    public Future<Void> sweepUntil(Future<?> start) {
        if (start.isComplete() || root.deployment().options().getWorkerPoolName() != null) {
            return Future.succeededFuture();
        }
        return new AbandonedStart(
                        (ContextInternal) contexts.element(),
                        () -> children(root).forEach(this::abort))
                .sweepUntil(start);
    }

    /** Calls each {@code stop()} that has not been called, and closes all resources without waiting for any. */
    public void abort() {
        abort(root);
    }

    private Future<?> undeploy(DeploymentContext deployment) {
        return undeployChildren(deployment)
                .transform(done -> yieldToClosingVertx(deployment))
                .transform(done -> deployment.undeploy(loopOf(deployment)))
                .recover(failure -> {
                    if (!"Already undeployed".equals(failure.getMessage())) {
                        log.log(
                                Level.WARNING,
                                "stop() of a child of the singleton '" + name
                                        + "' failed. The singleton stops anyway, so check that the child left no work running",
                                failure);
                    }
                    deployment.undeploy(caller); // has an effect only if a child that was not listed caused the failure
                    return ended(deployment);
                });
    }

    /** A verticle's end is reported on its own loop, so that a blocked root does not delay the stop of its descendants. */
    private ContextInternal loopOf(DeploymentContext deployment) {
        return deployment.deployment().contexts().stream()
                .findFirst()
                .map(context -> (ContextInternal) EventLoops.beside(context))
                .orElse(caller);
    }

    private Future<Void> yieldToClosingVertx(DeploymentContext deployment) {
        // Vert.x undeploys all verticles as soon as its close hooks have completed.
        if (!caller.owner().closeFuture().future().isComplete()) {
            return Future.succeededFuture();
        }
        Promise<Void> waited = caller.promise();
        TimerHandle timer = TimerHandleFactory.setTimer(caller, CLOSING_GRACE_MILLIS, waited::tryComplete);
        ended(deployment).onComplete(done -> waited.tryComplete());
        return waited.future().andThen(done -> timer.cancel());
    }

    private static Future<Void> ended(DeploymentContext deployment) {
        return Future.join(
                        resources(deployment).stream().map(CloseFuture::future).toList())
                .mapEmpty();
    }

    private Future<?> undeployChildren(DeploymentContext parent) {
        return Future.join(children(parent).stream().map(this::undeploy).toList());
    }

    private void abort(DeploymentContext deployment) {
        children(deployment).forEach(this::abort);
        if (deployment.undeploy(caller).failed()) { // its stop() has been called, and may block its thread
            close(deployment);
            return;
        }
        for (Context context : deployment.deployment().contexts()) {
            CloseFuture resources = ((ContextInternal) context).closeFuture();
            try {
                context.runOnContext(afterStop -> resources.close());
            } catch (RejectedExecutionException closed) {
                resources.close();
            }
        }
    }

    private static Future<?> close(DeploymentContext deployment) {
        return Future.join(
                resources(deployment).stream().map(CloseFuture::close).toList());
    }

    private static List<CloseFuture> resources(DeploymentContext deployment) {
        return deployment.deployment().contexts().stream()
                .map(context -> ((ContextInternal) context).closeFuture())
                .toList();
    }

    private List<DeploymentContext> children(DeploymentContext parent) {
        List<DeploymentContext> children = new ArrayList<>();
        try {
            for (DeploymentContext other : caller.owner().deploymentManager().deployments()) {
                if (other.isChild() && parent.equals(Deployments.parentOf(other))) {
                    children.add(other);
                    other.deployment().contexts().stream()
                            .filter(context -> !contexts.contains(context))
                            .forEach(contexts::add);
                    other.deployment().contexts().forEach(found);
                }
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException failure) {
            log.log(
                    Level.WARNING,
                    "Cannot find the children of the singleton '" + name + "', so one that fails or hangs in stop() may"
                            + " keep running. On the module path, start Java with --add-opens"
                            + " io.vertx.core/io.vertx.core.impl.deployment=io.gossip.consistent. Otherwise,"
                            + " report this with your Vert.x version. Cause: " + failure);
        }
        return children;
    }
}
