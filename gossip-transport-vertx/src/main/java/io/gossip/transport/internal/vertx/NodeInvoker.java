/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/** Brings calls from any thread to the context of a node that may have stopped. Thread-safe. */
public final class NodeInvoker {
    private final NodeContext context;
    private final BooleanSupplier isRunning;
    private final Future<Void> ended;

    /** {@code isRunning} is asked on the context only. */
    public NodeInvoker(NodeContext context, BooleanSupplier isRunning, Future<Void> ended) {
        this.context = context;
        this.isRunning = isRunning;
        this.ended = ended;
    }

    /** Runs a task whether the node runs or not. */
    public Future<Void> run(Runnable task) {
        return context.call(() -> {
            task.run();
            return Future.succeededFuture();
        });
    }

    /** Fails with {@link IllegalStateException} if the node is closed. */
    public <T> Future<T> whileRunning(Callable<Future<T>> task) {
        return context.call(() -> isRunning.getAsBoolean()
                ? task.call()
                : Future.failedFuture(new IllegalStateException("the node is closed")));
    }

    /** Ends the node unless it has ended: then its event loop may be gone, and there is nothing left to ask it. */
    public Future<Void> end(Callable<Future<Void>> how) {
        return ended.isComplete() ? ended : context.call(how);
    }
}
