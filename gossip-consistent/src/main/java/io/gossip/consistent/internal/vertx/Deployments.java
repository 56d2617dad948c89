/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.deployment.DeploymentContext;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access to the deployment that a context belongs to. */
public final class Deployments {
    private Deployments() {}

    /** {@return the context of the verticle itself, also for that of one of its requests} */
    public static Context unwrap(Context context) {
        return ((ContextInternal) context).unwrap();
    }

    /** {@return the name of a context's verticle, or the deployment id after its undeployment} */
    public static String name(Context context) {
        DeploymentContext deployment = ((ContextInternal) context).deployment();
        return deployment == null
                ? context.deploymentID()
                : deployment.deployment().identifier();
    }

    /** Runs an action when Vert.x closes the resources of a verticle, after its {@code stop()}. Does nothing if it has done so. */
    public static void whenUndeployed(Context context, Runnable action) {
        ((ContextInternal) context).closeFuture().add(completion -> {
            action.run();
            completion.succeed();
        });
    }

    /** {@return whether {@code close()} of the context's Vert.x instance has been called} */
    public static boolean isVertxClosing(Context context) {
        return ((ContextInternal) context).owner().closeFuture().isClosed();
    }

    /** {@return the contexts of a verticle's ancestors, nearest first; none if Vert.x does not reveal them} */
    public static List<Context> ancestors(Context context) {
        List<Context> ancestors = new ArrayList<>();
        DeploymentContext own = ((ContextInternal) context).deployment();
        try {
            for (DeploymentContext next = own == null ? null : parentOf(own); next != null; next = parentOf(next)) {
                ancestors.addAll(next.deployment().contexts());
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException hidden) {
            // Only a singleton with children is affected, and VerticleTreeUndeployer warns about that.
        }
        return ancestors;
    }

    static @Nullable DeploymentContext parentOf(DeploymentContext child) throws ReflectiveOperationException {
        Field parent = child.getClass().getDeclaredField("parent");
        parent.setAccessible(true);
        return (DeploymentContext) parent.get(child);
    }
}
