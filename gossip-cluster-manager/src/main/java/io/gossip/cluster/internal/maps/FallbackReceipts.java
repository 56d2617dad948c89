/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.lifecycle.Patience;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.MemberVitals;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.VersionedValue;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the readers of the gossip fallback that have a leaving member's entries, and would be known to leave if they did.
 *
 * <p>A receipt says nothing about its sender's own state. So a reader counts after two steps:
 *
 * <ol>
 * <li>It acknowledges the entries and the announcement that this member is closing. Of two members that do so for each other, at
 *     least one knows that the other leaves.
 * <li>It shows a new heartbeat in several rounds of direct gossip. They fetch its announcement if that was lost, and expose a
 *     member that stops without the first step, or without an announcement.
 * </ol>
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class FallbackReceipts {
    /** A reader that misses it is asked again, for as long as the handover lasts. */
    private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(1);

    private static final long ROUND_MILLIS = 200;
    private static final int HEARTBEATS = 5;

    private static final class Reader {
        final Future<Set<NodeIdentity>> late;
        long heartbeat;
        int heartbeats;

        Reader(Future<Set<NodeIdentity>> late) {
            this.late = late;
        }

        boolean hasAcknowledged() {
            return late.succeeded() && late.result().isEmpty();
        }
    }

    private final GossipNode node;
    private final Map<NodeIdentity, Reader> readers = new HashMap<>();
    private long nextRoundMillis;

    FallbackReceipts(GossipNode node) {
        this.node = node;
    }

    /** Asks the members that have not been asked, or did not respond in time, to acknowledge the entries up to a version. */
    void request(ClusterAccess access, List<NodeIdentity> members, long entriesVersion) {
        long closingVersion = access.getVersioned(node.self(), EventBusReservedKeys.CLOSING)
                .or(() -> access.getVersioned(node.self(), Patience.DRAINING_KEY))
                .map(VersionedValue::version)
                .orElse(0L); // a full gossip state has rejected it
        long version = Math.max(entriesVersion, closingVersion);
        readers.values().removeIf(reader -> reader.late.isComplete() && !reader.hasAcknowledged());
        members.forEach(member -> readers.computeIfAbsent(
                member, absent -> new Reader(node.awaitKnown(version, Set.of(member), RECEIPT_TIMEOUT))));
    }

    /** {@return whether one of these live members has completed both steps} */
    boolean poll(ClusterAccess access, List<NodeIdentity> members, long nowMillis) {
        // A reader that is declared dead meanwhile is not late, but has confirmed nothing.
        readers.keySet().retainAll(members);
        if (!readers.isEmpty() && nowMillis >= nextRoundMillis) {
            nextRoundMillis = nowMillis + ROUND_MILLIS;
            access.vitals().forEach(this::observe);
        }
        return readers.values().stream().anyMatch(reader -> reader.heartbeats >= HEARTBEATS);
    }

    private void observe(MemberVitals member) {
        Reader reader = readers.get(member.identity());
        if (reader != null && reader.hasAcknowledged() && reader.heartbeats < HEARTBEATS) {
            reader.heartbeats += member.heartbeat() == reader.heartbeat ? 0 : 1;
            reader.heartbeat = member.heartbeat();
            // Unlike gossip(), this does not invite another cluster whose member has taken the address.
            NodeInternals.of(node).contactSeed(member.identity().gossipAddress());
        }
    }
}
