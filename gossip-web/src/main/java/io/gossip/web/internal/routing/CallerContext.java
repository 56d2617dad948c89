/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.util.concurrent.Executor;

/**
 * Brings the callbacks of a response back to the context of the resources. They arrive on the context of the connection,
 * which is another one if the application shares its router among several servers.
 */
public final class CallerContext {
    private CallerContext() {}

    /** Returns an executor for the current context. It runs a task at once on that context's thread, or if there is none. */
    public static Executor executor() {
        Context current = Vertx.currentContext();
        if (current == null) {
            return Runnable::run;
        }
        VertxContextAdapter context = VertxContextAdapter.current(current.owner());
        return task -> context.emit(task, Runnable::run);
    }

    /** Runs an idempotent action on the current context when the client disconnects, or now if it already has. */
    public static void onDisconnect(HttpServerResponse response, Runnable action) {
        Executor own = executor();
        response.exceptionHandler(broken -> own.execute(action)).closeHandler(gone -> own.execute(action));
        if (response.closed()) {
            action.run();
        }
    }
}
