/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells a member that has no keys from one whose keys cannot arrive, or are still in transit. It only observes, and sends nothing.
 *
 * <p>Heartbeats cross a link that works in only one direction, but keys are sent on request. Digests do not help, because a peer that
 * relays the heartbeats lacks the keys too. So this class counts the SYNs to each new member, until it responds or a key of it arrives.
 *
 * <p>Keys also arrive in parts, and a delta does not say whether it was truncated. So they are in transit until the copy first reaches
 * the version that digests show.
 */
final class FirstResponses {
    /** The latest SYN may still be on its way. */
    private static final int MIN_REQUESTS = 2;

    private final MemberLifecycleRegistry members;

    /** Bounded by the member list, and almost always empty. */
    private final Map<NodeIdentity, Integer> requests = new HashMap<>();

    /** The unsigned version that each new copy must reach. It has the same bound. */
    private final Map<NodeIdentity, Long> targets = new HashMap<>();

    FirstResponses(MemberLifecycleRegistry members) {
        this.members = members;
    }

    void admitted(NodeIdentity member, long version) {
        // An admission can displace another member.
        if (Math.max(requests.size(), targets.size()) > 2 * members.index.size()) {
            forgetSettled();
        }
        requests.put(member, 0);
        targets.put(member, version);
    }

    /** Notes a version in a trusted digest. The peer that introduced a member may have been behind, and the owner knows best. */
    void shown(NodeIdentity member, long version, GossipAddress source) {
        if (targets.isEmpty() && requests.isEmpty()) {
            return;
        }
        if (isInTransit(member) || (requests.containsKey(member) && lacksKeys(member))) {
            boolean isOwner = member.gossipAddress().equals(source);
            targets.merge(member, version, (old, next) -> isOwner || Long.compareUnsigned(old, next) < 0 ? next : old);
        }
    }

    /** Counts the SYNs among the effects of a step. */
    void sent(List<Effect> effects) {
        for (int i = 0; i < effects.size() && !requests.isEmpty(); i++) {
            if (effects.get(i) instanceof Effect.Send send && send.type() == EngineStats.DatagramType.SYN) {
                requests.replaceAll((member, count) ->
                        member.gossipAddress().equals(send.target()) ? Math.min(count + 1, MIN_REQUESTS) : count);
            }
        }
    }

    void responded(GossipAddress source) {
        if (!requests.isEmpty()) {
            requests.keySet().removeIf(member -> member.gossipAddress().equals(source));
        }
    }

    void forgetSettled() {
        if (!requests.isEmpty()) {
            requests.keySet().removeIf(member -> !lacksKeys(member));
        }
        if (!targets.isEmpty()) {
            targets.keySet().removeIf(member -> !isInTransit(member));
        }
    }

    /** A copy that the state limit has cut short may never advance, and is reported as incomplete instead. */
    boolean isInTransit(NodeIdentity identity) {
        Long target = targets.get(identity);
        if (target == null) {
            return false;
        }
        TrackedMember member = members.find(identity);
        return member != null && member.node.isComplete() && Long.compareUnsigned(member.node.maxVersion(), target) < 0;
    }

    boolean isUnanswered(NodeIdentity member) {
        return requests.getOrDefault(member, 0) >= MIN_REQUESTS && lacksKeys(member);
    }

    private boolean lacksKeys(NodeIdentity identity) {
        TrackedMember member = members.find(identity);
        return member != null && member.node.maxVersion() == 0;
    }
}
