/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import java.util.List;

/**
 * The writes of one member that a peer lacks, in ascending version order and truncated to the size budget.
 *
 * @param identity the member that made the writes
 * @param lastGcVersion the sender's last GC version for that member, unsigned
 * @param fromVersionExcluded the version after which the delta begins, unsigned; 0 requests a reset if the receiver is
 *     behind {@code lastGcVersion}
 * @param mutations the writes, with strictly ascending versions; may be empty
 * @param maxVersion the version that the receiver reaches: that of the last mutation or of a set-max-version operation,
 *     or 0 if there is neither
 */
public record NodeDelta(
        NodeIdentity identity,
        long lastGcVersion,
        long fromVersionExcluded,
        List<KeyMutation> mutations,
        long maxVersion) {
    public NodeDelta {
        mutations = List.copyOf(mutations);
    }

    /** {@return whether the delta has neither entries nor a max version} Such a delta is ignored. */
    public boolean isBare() {
        return mutations.isEmpty() && maxVersion == 0;
    }
}
