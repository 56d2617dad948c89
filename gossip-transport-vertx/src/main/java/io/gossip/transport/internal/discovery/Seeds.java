/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.table.SeedReplies;
import io.vertx.core.Future;
import java.util.List;

/**
 * What a node knows about its seeds: where they are, which of them are the node itself, and how they have responded. The hold, the
 * creation of a Raft group and the verticles all get these answers here.
 *
 * <p><b>Threads:</b> confined to the node's context, except for {@link #hasLookedUp} and the methods that return a future, which fail
 * if the node is closed.
 */
public interface Seeds {
    /**
     * {@return whether a seed address has the other IP version, and its name also lists this node's} Such a name lists each member
     * twice, and a member may listen on only one version.
     */
    boolean isOtherVersion(GossipAddress seed);

    /** {@return whether every seed has resolved, and only to this node} */
    boolean resolveOnlyToSelf();

    /** {@return the seeds as configured, without this node's own addresses, and a mention of the seed source} */
    List<String> others();

    /** {@return the resolved addresses, without the advertised one} */
    List<GossipAddress> addresses();

    /** {@return which lookups have failed, and which have found no address} */
    SeedLookups lookups();

    /** {@return whether this node is on a network, and no seed has led it to another} It then cannot ask anybody for its cluster, and must be found. */
    boolean isOnlySeed();

    /** {@return whether the first lookup has ended, successfully or not} */
    boolean hasLookedUp();

    /** {@return the recent replies of the seed addresses} */
    SeedReplies replies();

    /** {@return the seeds that have recently sent datagrams under another secret; at the only seed, any such senders} They may be forged. */
    List<GossipAddress> withOtherSecret();

    /** {@return some other recent senders with another secret or cluster id} They may be forged too. */
    List<GossipAddress> strangers();

    /** {@return whether a seed is an address of this node, or has returned a datagram that this node has encrypted} A load balancer can do that. */
    boolean leadsToSelf(GossipAddress seed);

    /** {@return completes when the lookup in progress, or else a new one, has ended, successfully or not} */
    Future<Void> refresh();

    /** Looks the seeds up again if a name has never resolved; {@return those names, and a failing seed source} */
    Future<List<String>> retryUnresolved();

    /** Starts a handshake. Unlike {@code GossipNode.gossip}, it does not join another cluster that has inherited the address. */
    Future<Void> contact(GossipAddress seed);

    /** Sends a probe for another secret, if this node refuses unencrypted datagrams. A response that it cannot read then counts as a mismatch. */
    Future<Void> probeSecret(GossipAddress seed);
}
