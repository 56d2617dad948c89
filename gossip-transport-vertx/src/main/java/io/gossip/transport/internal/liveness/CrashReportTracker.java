/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the crashes that other members report in {@link ReservedKeys#GONE}. A report counts while its author is live and
 * its subject is on the {@link LivenessRing}, which this class only reads. The order in which the report and the members'
 * states arrive does not matter. Confined to the node's context.
 */
final class CrashReportTracker {
    /** The maximum number of crashed members that one member lists in its key, latest first. */
    static final int MAX_REPORTED = 8;

    private final LivenessRing ring;
    private final Map<NodeIdentity, Set<String>> reportsByAuthor = new HashMap<>();

    CrashReportTracker(LivenessRing ring) {
        this.ring = ring;
    }

    /**
     * Applies an event of another member, after the ring has applied it. If the event changes that member's report or
     * makes the member live, returns the members on the ring that it reports as crashed.
     */
    List<NodeIdentity> apply(ClusterEvent event) {
        NodeIdentity author = event.identity();
        if (event instanceof ClusterEvent.KeysChanged keys) {
            keysChanged(author, keys);
        } else if (event instanceof ClusterEvent.MemberRemoved) {
            reportsByAuthor.remove(author);
        }
        Set<String> names = reportsByAuthor.get(author);
        if (names == null || !mayRevealCrashes(event) || !ring.isLive(author)) {
            return List.of();
        }
        return ring.members().filter(other -> names.contains(other.toString())).toList();
    }

    /** {@return whether a live member reports this one as crashed} */
    boolean isReportedCrashed(NodeIdentity member) {
        if (reportsByAuthor.isEmpty()) {
            return false;
        }
        String name = member.toString();
        return reportsByAuthor.entrySet().stream()
                .anyMatch(report ->
                        ring.isLive(report.getKey()) && report.getValue().contains(name));
    }

    private void keysChanged(NodeIdentity author, ClusterEvent.KeysChanged keys) {
        if (keys.reset()) {
            reportsByAuthor.remove(author);
        }
        for (KeyChange change : keys.changes()) {
            if (change.key().equals(ReservedKeys.GONE)) {
                reportsByAuthor.put(
                        author,
                        Set.copyOf(change.value().lines().limit(MAX_REPORTED).toList()));
            }
        }
    }

    private static boolean mayRevealCrashes(ClusterEvent event) {
        return event instanceof ClusterEvent.MemberAlive
                || (event instanceof ClusterEvent.KeysChanged keys
                        && keys.changes().stream()
                                .anyMatch(change -> change.key().equals(ReservedKeys.GONE)));
    }
}
