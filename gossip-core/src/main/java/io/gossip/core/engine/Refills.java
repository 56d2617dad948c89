/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.dissemination.ResolvedCompactDigest;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.NodeState;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the replicas that a reset has emptied, until their entries have arrived again. It only observes, and sends nothing.
 *
 * <p>A delta does not say whether it was truncated. Reaching the last GC version is not enough either, because a key may have been
 * overwritten at any later version. So a refill ends when the replica has the highest version that a peer has shown since the reset.
 * A peer that lacks some of what has arrived, or is below the last GC version itself, shows nothing about the rest.
 */
final class Refills {
    private static final long UNKNOWN = 0;

    private final MemberLifecycleRegistry members;

    /** The version that each replica must reach, unsigned. Bounded by the member list, and almost always empty. */
    private final Map<NodeIdentity, Long> targets = new HashMap<>();

    Refills(MemberLifecycleRegistry members) {
        this.members = members;
    }

    void begin(NodeIdentity member) {
        targets.put(member, UNKNOWN);
    }

    boolean isRefilling(NodeIdentity identity) {
        Long target = targets.get(identity);
        if (target == null) {
            return false;
        }
        TrackedMember member = members.find(identity);
        return member != null
                && !member.isEvicted()
                && (target == UNKNOWN || isBelow(member.node.scannedVersion(), target));
    }

    /** Reads the digest of a trusted peer, before it can change the member list. */
    void read(Digest digest, @Nullable ResolvedCompactDigest resolved) {
        if (targets.isEmpty()) {
            return;
        }
        targets.keySet().removeIf(member -> !isRefilling(member));
        for (int i = 0; i < digest.size(); i++) {
            TrackedMember member = members.find(digest.identity(i));
            if (member != null) {
                shown(member.node, digest.maxVersion(i));
            }
        }
        if (resolved != null) {
            resolved.forEachWithSameVersions(node -> shown(node, node.maxVersion()));
        }
    }

    private void shown(NodeState node, long version) {
        if (!isBelow(version, node.maxVersion()) && !isBelow(version, node.lastGcVersion())) {
            targets.computeIfPresent(node.identity(), (member, target) -> isBelow(target, version) ? version : target);
        }
    }

    private static boolean isBelow(long left, long right) {
        return Long.compareUnsigned(left, right) < 0;
    }
}
