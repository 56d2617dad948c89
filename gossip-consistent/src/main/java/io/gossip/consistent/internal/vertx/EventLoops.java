/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Executor;

/** Access to the event loop beneath a context. */
public final class EventLoops {
    private EventLoops() {}

    /** {@return the event loop of a context, even if the context runs its own tasks on a worker or a virtual thread} */
    public static Executor of(Context context) {
        return ((ContextInternal) context).nettyEventLoop();
    }
}
