/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import java.util.List;

/**
 * An immutable copy of one node state.
 *
 * @param identity the member that owns the state
 * @param heartbeat the heartbeat that this node gossips for the member, unsigned
 * @param entries all entries including tombstones, sorted by the UTF-8 bytes of their keys
 * @param maxVersion the version up to which all changes are included, unsigned
 * @param lastGcVersion the version up to which tombstones may have been dropped, unsigned
 */
public record NodeSnapshot(
        NodeIdentity identity, long heartbeat, List<KeyMutation> entries, long maxVersion, long lastGcVersion) {
    /** Copies the list, unless it is already unmodifiable like those that node states return. */
    public NodeSnapshot {
        entries = List.copyOf(entries);
    }
}
