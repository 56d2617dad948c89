/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.Shareable;
import java.util.function.Supplier;

/** Keeps objects that exist once for each Vert.x instance, and last as long as it does. Thread-safe. */
public final class PerVertx {
    private record Holder(Object value) implements Shareable {}

    private PerVertx() {}

    /** {@return the object with this name, which the first call creates} */
    public static <T> T get(Vertx vertx, String name, Class<T> type, Supplier<T> factory) {
        return type.cast(vertx.sharedData()
                .<String, Holder>getLocalMap(PerVertx.class.getName())
                .computeIfAbsent(name, absent -> new Holder(factory.get()))
                .value());
    }

    /** Runs a task when the event loops have ended. A close hook would run before the members have left. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns its receiver
    public static void onEnd(Vertx vertx, Runnable task) {
        ((VertxInternal) vertx).nettyEventLoopGroup().terminationFuture().addListener(ended -> task.run());
    }
}
