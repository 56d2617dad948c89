/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * Supplies seeds from a registry, a database, DNS SRV records or any other form of service discovery.
 *
 * <p>A node asks at its start, then every {@linkplain GossipNodeOptions#setSeedRefreshMillis refresh interval}, and sooner while it
 * is alone. It also asks, at most once a second, when the member at a supplied address ends or an unknown node responds.
 * While a seed address belongs to no known member, about one member of the cluster asks every 2 s.
 * Each result replaces the previous one. If the source throws, fails or takes more than 10 s, the node logs a warning,
 * keeps the previous seeds and asks again later. A late result is used when it arrives, unless there is a newer one.
 *
 * <p>An empty list looks like a wrong seed name, so it can {@linkplain StartHold#MEMBERS hold} a cluster manager's
 * start. For a member that needs no seeds, return its own address instead.
 *
 * <p><b>Threads:</b> called on an event loop of Vert.x, so it must not block. The future may complete on any thread.
 *
 * @see GossipNodeOptions#setSeedSource
 */
@FunctionalInterface
public interface SeedSource {
    /**
     * Looks up the current seeds.
     *
     * @param vertx the instance that the node runs on. For a cluster manager, its event bus is not available on the first calls
     * @return seeds in the form {@code host:port}. The list may be empty and may include the node itself. The first 1,000 entries
     *     are used, and malformed ones are skipped with a warning
     */
    Future<List<String>> seeds(Vertx vertx);
}
