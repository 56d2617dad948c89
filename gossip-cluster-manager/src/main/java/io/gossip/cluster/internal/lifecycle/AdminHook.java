/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.common.internal.admin.AdminServer;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.Workers;
import io.vertx.core.Future;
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
    private final AtomicReference<@Nullable AdminServer> waiting = new AtomicReference<>();

    /** {@return the same options, once the admin port is bound} */
    public Future<GossipNodeOptions> listen(Vertx vertx, GossipNodeOptions options) {
        if (options.getAdminAddress() == null) {
            return Future.succeededFuture(options);
        }
        return Workers.IO
                .call(vertx, AdminHook::load)
                .compose(server -> server.listen(vertx, options).map(bound -> {
                    waiting.set(server);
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

    /** Lets the admin server serve the node, without waiting for that. */
    public void serve(GossipNode node) {
        AdminServer server = waiting.getAndSet(null);
        if (server != null) {
            server.serve(node)
                    .onFailure(failure -> ClusterManagerStatusRecorder.LOG.log(
                            Level.ERROR,
                            "The admin server cannot read the member, and responds with status 503",
                            failure));
        }
    }
}
