/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.selection;

import io.gossip.core.identity.GossipAddress;
import java.util.List;

/**
 * The candidates for the gossip targets of a round. Each list holds distinct addresses in any order, without the local
 * node's.
 *
 * <p>The lists are not copied, so that the cost of a selection depends only on the fanout. They must not change during
 * a selection.
 *
 * @param known the advertised addresses of all known members
 * @param live the addresses of the live members
 * @param dead the addresses of the dead members, including those scheduled for deletion
 * @param seeds the addresses of the seed nodes
 */
public record Peers(
        List<GossipAddress> known, List<GossipAddress> live, List<GossipAddress> dead, List<GossipAddress> seeds) {}
