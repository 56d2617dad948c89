/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.admin;

import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * The HTTP server of one cluster manager. It is a service that {@code gossip-web} provides, so that neither module depends
 * on the other.
 *
 * <p>It starts in two steps. The port is bound before the join, so that a member with a wrong setting fails before the
 * cluster has seen it, and so that a liveness probe passes during a long join. Everything else follows when the member
 * has joined, and before it may be held, so that an operator can examine it and restart its Raft group. The server stops when Vert.x closes, which also happens after a failed join.
 */
public interface AdminServer {
    /**
     * Binds the port. Until {@link #serve}, the member is reported as alive and not ready.
     *
     * @param options the options of the cluster manager, which have an admin address
     * @return a future whose failure names the setting to correct
     */
    Future<Void> listen(Vertx vertx, GossipNodeOptions options);

    /**
     * Starts to serve the node. Call it once, from any thread, when the node has joined the cluster and its Raft group.
     *
     * @return a future that completes when the node is served and the address is announced, or the server has stopped
     */
    Future<Void> serve(GossipNode node);
}
