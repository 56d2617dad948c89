/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.identity.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports lagging members, unless they only lag for the moment in which two members meet. Confined to the context of the node.
 */
public final class LagCheck {
    /** Two members that meet have connected and compared their maps within this time, even on a busy machine. */
    private static final long MEETING_MILLIS = 5_000;

    /** From when each lagging member is reported. */
    private final Map<NodeIdentity, Long> dueMillis = new HashMap<>();

    private long knownTimeouts;

    /**
     * {@return the problem, if a member has lagged for long, or a write has timed out meanwhile}
     *
     * @param writeTimeouts the number of such timeouts since the start
     */
    public Optional<Problem> problem(Set<NodeIdentity> lagging, long writeTimeouts, long nowMillis) {
        dueMillis.keySet().retainAll(lagging);
        lagging.forEach(member -> dueMillis.putIfAbsent(member, nowMillis + MEETING_MILLIS));
        if (writeTimeouts > knownTimeouts) {
            knownTimeouts = writeTimeouts;
            dueMillis.replaceAll((member, due) -> nowMillis);
        }
        List<NodeIdentity> due = lagging.stream()
                .filter(member -> dueMillis.getOrDefault(member, nowMillis) <= nowMillis)
                .toList();
        return due.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Problem(
                                Kind.LAGGING_MEMBERS,
                                "Map writes of this member may be missing at " + MemberNamesAbbreviator.of(due)
                                        + ". If this lasts, check their load, and that TCP (peer-port) and UDP gossip reach them"));
    }

    /** {@return whether time alone may cause the problem} */
    public boolean isPending() {
        return !dueMillis.isEmpty();
    }
}
