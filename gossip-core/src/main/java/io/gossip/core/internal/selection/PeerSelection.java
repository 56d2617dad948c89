/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.selection;

import io.gossip.core.identity.GossipAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The gossip targets of one round. An address may appear in more than one of the three components.
 *
 * @param live distinct addresses of live members, or of known members if none is live
 * @param dead a dead member to probe, or {@code null} for none in this round
 * @param seed a seed node, or {@code null} for none in this round
 */
public record PeerSelection(
        List<GossipAddress> live,
        @Nullable GossipAddress dead,
        @Nullable GossipAddress seed) {
    public PeerSelection {
        live = List.copyOf(live);
    }
}
