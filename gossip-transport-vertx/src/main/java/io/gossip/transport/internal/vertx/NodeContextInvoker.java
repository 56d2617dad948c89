/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/** Passes calls from any thread to the context of a node that may have stopped. Thread-safe. */
public final class NodeContextInvoker {
    private final NodeEventLoopContext context;
    private final BooleanSupplier isRunning;
    private final Future<Void> ended;

    /** Creates an invoker. {@code isRunning} is called only on the node's context. */
    public NodeContextInvoker(NodeEventLoopContext context, BooleanSupplier isRunning, Future<Void> ended) {
        this.context = context;
        this.isRunning = isRunning;
        this.ended = ended;
    }

    /** Runs a task whether or not the node is running. */
    public Future<Void> run(Runnable task) {
        return context.call(() -> {
            task.run();
            return Future.succeededFuture();
        });
    }

    /** Runs a task, or fails with {@link IllegalStateException} if the node is closed. */
    public <T> Future<T> whileRunning(Callable<Future<T>> task) {
        return context.call(() -> isRunning.getAsBoolean() ? task.call() : Future.failedFuture(closedFailure()));
    }

    /** {@return the failure of an operation on a closed node} */
    public static IllegalStateException closedFailure() {
        return new IllegalStateException(
                "The gossip node is closed: the application closed it, its verticle was undeployed,"
                        + " or Vert.x is closing. Unless this is a shutdown, start a new node and use that");
    }

    /**
     * Runs a task that stops the node, unless the node has already stopped, in which case its event loop may be gone.
     */
    public Future<Void> end(Callable<Future<Void>> how) {
        return ended.isComplete() ? ended : context.call(how);
    }
}
