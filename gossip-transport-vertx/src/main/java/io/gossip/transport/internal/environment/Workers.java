/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import io.gossip.transport.internal.vertx.PerVertx;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The threads for the library's blocking work, which replace {@code executeBlocking}.
 *
 * <p>The application can fill both pools of Vert.x, one with its tasks and the other with file operations. There is a pool
 * for each resource that can hang, so that an outage of DNS delays neither a token reload nor the metrics. Each Vert.x
 * instance has its own pools, whose threads start on demand.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public enum Workers {
    /** Asks a name service. */
    LOOKUP("gossip-lookup", 20),
    /** Uses files, or asks the kernel about its addresses and ports. */
    IO("gossip-io", 8),
    /** Reads certificates, in order, so that a slow read cannot bring back an older one. */
    CERT("gossip-cert", 1),
    /** Computes metrics and documents. */
    RENDER("gossip-render", 8),
    /** Parses and compares the views of other members. That takes much memory, so the tasks run one at a time. */
    COMPARE("gossip-compare", 1);

    private final String poolName;
    private final int threads;

    Workers(String poolName, int threads) {
        this.poolName = poolName;
        this.threads = threads;
    }

    /** Runs a task; completes on the caller's context. */
    public <T extends @Nullable Object> Future<T> call(Vertx vertx, Callable<T> task) {
        return call(vertx.getOrCreateContext(), task);
    }

    /** Runs a task; completes on the given context. */
    public <T extends @Nullable Object> Future<T> call(Context context, Callable<T> task) {
        Environment.Pool pool = PerVertx.get(context.owner(), poolName, Environment.Pool.class, () -> newPool(context));
        return VertxContextAdapter.of(context).executeBlocking(pool, task);
    }

    private Environment.Pool newPool(Context context) {
        // These threads are daemons, and event loops start on demand. Without one, the JVM would exit when main
        // returns.
        context.runOnContext(started -> {});
        Vertx vertx = context.owner();
        Environment.Pool pool = Environment.of(vertx).newPool(poolName, threads, Integer.MAX_VALUE);
        PerVertx.onEnd(vertx, pool::release);
        return pool;
    }
}
