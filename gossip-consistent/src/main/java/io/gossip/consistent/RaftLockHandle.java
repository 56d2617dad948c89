/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;

/** The application's handle to a held lock. It hands the release over to the node's context. */
record RaftLockHandle(BoundedOperationDispatcher operations, CallerContextDispatcher callbacks, HeldLock held)
        implements GossipLock {
    @Override
    public long token() {
        return held.token();
    }

    @Override
    public void release() {
        // The queue keeps the release behind the operations that the holder has already started.
        operations.run(() -> {
            held.release();
            return CompletableFuture.completedFuture(null);
        });
    }

    @Override
    public Future<Void> lost() {
        Context caller = Vertx.currentContext();
        return caller == null
                ? callbacks.relay(Future.fromCompletionStage(held.lost()))
                : Future.fromCompletionStage(held.lost(), caller);
    }
}
