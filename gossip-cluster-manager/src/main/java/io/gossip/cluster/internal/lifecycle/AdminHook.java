/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.cluster.internal.vertx.ClusterManagerVertxInternals;
import io.gossip.common.internal.admin.AdminServer;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Starts the {@link AdminServer} of a cluster manager. Without an admin address, it does nothing.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class AdminHook {
    private final AtomicReference<@Nullable Listening> waiting = new AtomicReference<>();

    private volatile Future<Void> serving = Future.succeededFuture();
    private volatile boolean closing;

    /**
     * Lets the start finish before Vert.x undeploys the server, if it is closed at once. Kept in a field, because Vert.x holds
     * only weak references to its close hooks.
     */
    private final Closeable closeHook = closed -> {
        closing = true;
        serving.onComplete(done -> closed.succeed());
    };

    private record Listening(Vertx vertx, AdminServer server) {}

    /** {@return the same options, once the admin port is bound} */
    public Future<GossipNodeOptions> listen(Vertx vertx, GossipNodeOptions options) {
        if (options.getAdminAddress() == null) {
            return Future.succeededFuture(options);
        }
        return vertx.executeBlocking(AdminHook::load)
                .compose(server -> server.listen(vertx, options).map(bound -> {
                    waiting.set(new Listening(vertx, server));
                    return options;
                }));
    }

    private static AdminServer load() {
        return ServiceLoader.load(AdminServer.class, AdminServer.class.getClassLoader())
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "admin-addr (GOSSIP_ADMIN_ADDR) is set, but gossip-web is not on the class path. Add the dependency"
                                        + " io.gossip:gossip-web, and keep its META-INF/services in a shaded jar, or remove the setting"));
    }

    /**
     * Wraps the promise of {@code setNodeInfo}. Vert.x has no callback for the start of the event bus, but completing that
     * promise is its last step.
     *
     * @param node the node of the cluster manager, or null if it has left
     */
    public Completable<Void> serveAfter(Completable<Void> busStart, @Nullable GossipNode node) {
        Listening listening = waiting.getAndSet(null);
        if (listening == null || node == null) {
            return busStart;
        }
        return (result, failure) -> {
            if (failure != null) {
                busStart.fail(failure);
                return;
            }
            Promise<Void> started = Promise.promise();
            serving = serve(started.future(), listening.server(), node);
            ClusterManagerVertxInternals.addCloseHook(listening.vertx(), closeHook);
            busStart.succeed();
            // Vert.x may have queued its reaction on the current context.
            listening.vertx().runOnContext(reacted -> started.complete());
        };
    }

    private Future<Void> serve(Future<Void> busStarted, AdminServer server, GossipNode node) {
        return busStarted.compose(started -> server.serve(node)).onFailure(failure -> {
            if (!closing) {
                ClusterManagerStatusRecorder.LOG.log(
                        Level.ERROR, "The admin server cannot read the member, and responds with status 503", failure);
            }
        });
    }
}
