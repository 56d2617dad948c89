/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The operations that the cluster manager needs and that the public API of Vert.x does not offer. */
public final class ClusterManagerVertxInternals {
    private ClusterManagerVertxInternals() {}

    /** {@return the cluster manager of a Vert.x instance; null if it is not clustered} */
    public static @Nullable ClusterManager clusterManager(Vertx vertx) {
        return ((VertxInternal) vertx).clusterManager();
    }

    /** Adds a hook that runs when Vert.x starts to close. Vert.x references it weakly, so the caller must keep it. */
    public static void addCloseHook(Vertx vertx, Closeable hook) {
        ((VertxInternal) vertx).closeFuture().add(hook);
    }

    /** {@return a new worker context that belongs to no verticle} */
    public static Context newWorkerContext(Vertx vertx) {
        return ((VertxInternal) vertx).createWorkerContext();
    }

    /** {@return the current context, or its original if it is a per-request duplicate; null if there is none} */
    public static @Nullable Context currentRootContext() {
        ContextInternal current = ContextInternal.current();
        return current == null ? null : current.unwrap();
    }

    /** {@return a future that completes on the given context after a delay} */
    public static Future<Void> timer(Context context, long delay, TimeUnit unit) {
        return ((ContextInternal) context).timer(delay, unit);
    }

    /** Runs a blocking task on the internal pool of Vert.x, which the application's tasks cannot exhaust. */
    public static <T> Future<T> executeOnInternalPool(Context context, Callable<T> task) {
        return ((ContextInternal) context).executeBlockingInternal(task);
    }
}
