/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A group of deployments of one Vert.x instance, whose ends can be watched. Thread-safe. */
public final class Deployments {
    private static final String PACKAGE = "io.vertx.core.impl.deployment";

    private final Vertx vertx;
    private final List<DeploymentContext> group;

    private Deployments(Vertx vertx, List<DeploymentContext> group) {
        this.vertx = vertx;
        this.group = group;
    }

    /** {@return whether a close of Vert.x has finished its hooks, and so has begun to stop all verticles} */
    public static boolean areAllStopping(Vertx vertx) {
        return ((VertxInternal) vertx).closeFuture().future().isComplete();
    }

    /** Adds a hook that runs after the {@code stop()} or the failed start of a context's verticle. Returns false if it is too late. */
    public static boolean addCloseHook(Context context, Closeable hook) {
        return ((ContextInternal) context).closeFuture().add(hook);
    }

    /** {@return the option that the JVM lacks to reveal the parents of verticles} Only the module path needs one. */
    public static Optional<String> missingOption() {
        Module vertx = Vertx.class.getModule();
        Module own = Deployments.class.getModule();
        return vertx.isOpen(PACKAGE, own)
                ? Optional.empty()
                : Optional.of("--add-opens " + vertx.getName() + "/" + PACKAGE + "="
                        + (own.isNamed() ? own.getName() : "ALL-UNNAMED"));
    }

    /** {@return whether another verticle has deployed that of a context; false if Vert.x does not reveal it} */
    public static boolean hasParent(Context context) {
        DeploymentContext own = ((ContextInternal) context).deployment();
        try {
            return own != null && parentOf(own) != null;
        } catch (ReflectiveOperationException | InaccessibleObjectException hidden) {
            return false;
        }
    }

    /**
     * {@return the deployments that can stop while those of some contexts run} That excludes their ancestors. If Vert.x does not
     * reveal those, any deployment may be one, so the group is empty.
     */
    public static Deployments independentOf(Vertx vertx, Collection<Context> contexts) {
        List<DeploymentContext> group = new ArrayList<>(listed(vertx));
        try {
            for (Context context : contexts) {
                DeploymentContext next = ((ContextInternal) context).deployment();
                while (next != null) {
                    group.remove(next);
                    next = next.isChild() ? parentOf(next) : null;
                }
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException hidden) {
            group.clear();
        }
        return new Deployments(vertx, group);
    }

    /** {@return the sorted names of the verticles that have not stopped} One whose {@code stop()} has failed has stopped. */
    public List<String> running() {
        return group.stream()
                .filter(listed(vertx)::contains)
                .map(running -> running.deployment().identifier().replaceFirst("^java:", ""))
                .distinct()
                .sorted()
                .toList();
    }

    private static Collection<DeploymentContext> listed(Vertx vertx) {
        return ((VertxInternal) vertx).deploymentManager().deployments();
    }

    private static @Nullable DeploymentContext parentOf(DeploymentContext child) throws ReflectiveOperationException {
        Field parent = child.getClass().getDeclaredField("parent");
        parent.setAccessible(true);
        return (DeploymentContext) parent.get(child);
    }
}
