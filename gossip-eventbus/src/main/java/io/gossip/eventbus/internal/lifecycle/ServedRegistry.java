/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The meter registry that the web verticles of one address prefix serve at {@code /metrics} if the application passes none. It never
 * has meters of the application.
 *
 * <p>The first scrape creates the registry, before or after the member starts, and the member registers its meters once both are there.
 * So a member that nobody scrapes neither takes samples nor initializes Micrometer. The registry is an {@code Object} here, because
 * Micrometer is optional.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ServedRegistry {
    private record Member(Context context, Function<Object, Future<Runnable>> register) {}

    private @Nullable Object registry;
    private @Nullable Member member;

    /** Yields the action that removes the member's meters. */
    private Future<Runnable> meters = none();

    private ServedRegistry() {}

    public static ServedRegistry of(Vertx vertx, String addressPrefix) {
        return PerVertx.get(vertx, "registry of " + addressPrefix, ServedRegistry.class, ServedRegistry::new);
    }

    /** {@return the registry, which the first call creates} */
    public synchronized Object open(Supplier<Object> factory) {
        Object opened = registry;
        if (opened == null) {
            opened = factory.get();
            registry = opened;
            register();
        }
        return opened;
    }

    /**
     * Announces the member.
     *
     * @param register runs on the context once there is a registry, and yields the action that removes the meters again
     * @return a future that completes when the meters are registered, or at once if there is no registry
     */
    public synchronized Future<?> memberStarts(Context context, Function<Object, Future<Runnable>> register) {
        member = new Member(context, register);
        register();
        return meters;
    }

    /** {@return a future that completes when the member's meters are registered, or at once without a member or a registry} */
    public synchronized Future<?> registration() {
        return meters;
    }

    /** {@return a future that completes when the member's meters are removed} */
    public synchronized Future<Void> memberStops() {
        Future<Runnable> registered = meters;
        member = null;
        meters = none();
        return registered.transform(done -> {
            if (done.succeeded()) {
                done.result().run();
            }
            return Future.succeededFuture();
        });
    }

    private void register() {
        Member present = member;
        Object opened = registry;
        if (present != null && opened != null) {
            Promise<Runnable> registered = Promise.promise();
            meters = registered.future();
            present.context()
                    .runOnContext(now -> Future.succeededFuture(opened)
                            .compose(present.register())
                            .onComplete(registered));
        }
    }

    private static Future<Runnable> none() {
        return Future.succeededFuture(() -> {});
    }
}
