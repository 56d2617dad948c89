/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.event;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Zones;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import java.util.Optional;

/**
 * An immutable snapshot of one member.
 *
 * @param node the member's entries, versions and heartbeat
 * @param state the member's liveness as the observing node sees it
 */
public record MemberSnapshot(NodeSnapshot node, MemberState state) {
    /** {@return the identity of the member} */
    public NodeIdentity identity() {
        return node.identity();
    }

    /** {@return the zone that the member announces; empty if it announces none, or an invalid name} */
    public Optional<String> zone() {
        return node.entries().stream()
                .filter(entry -> entry.key().equals(Zones.KEY) && entry.status() != EntryStatus.TOMBSTONE)
                .map(KeyMutation::value)
                .findFirst()
                .filter(Zones::isValid);
    }
}
