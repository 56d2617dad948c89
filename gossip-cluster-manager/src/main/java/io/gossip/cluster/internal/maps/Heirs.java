/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.status.MemberNamesAbbreviator;
import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells a leaving member whether an <i>heir</i> has confirmed its map entries, by whichever way they travel. An heir is a member
 * that is ready and stays. One that leaves too does not count, or two would hand their entries to each other.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class Heirs {
    /** A member that has been unreachable for longer is unlikely to return within the wait. */
    private static final long RECENT_MILLIS = 60_000;

    /** The time that a newly listed member has to become live. Otherwise it was dead before this member heard of it. */
    private static final long NEWLY_LISTED_MILLIS = 3_000;

    private static final Duration CONFIRMATION_ROUND = Duration.ofSeconds(1);

    private final GossipNode node;
    private final MapReplicationRuntime maps;

    private Heirs(GossipNode node, MapReplicationRuntime maps) {
        this.node = node;
        this.maps = maps;
    }

    /** Begins to offer the entries. From now on, this member is nobody's heir. */
    public static Heirs seek(GossipNode node, MapReplicationRuntime maps) {
        maps.replica().markLeaving();
        maps.fallback().markLeaving();
        return new Heirs(node, maps);
    }

    /** Advances the handover; {@return proceed if an heir has everything, or if there is nothing to hand over} */
    public Answer poll() {
        if (maps.isUpToDate() && (!hasHistory() || isTaken(maps.replica().handOver()))) {
            return Answer.PROCEED;
        }
        return unconfirmed();
    }

    /** {@return the answer of the members that confirm only on request; empty if none can be asked now} */
    public Optional<Future<Answer>> ask() {
        Set<NodeIdentity> readers = staying().stream()
                .filter(GossipedReplicationPeerInfo::isReady)
                // A full member acknowledges gossip keys even if it drops their entries.
                .filter(member ->
                        LocalMapEntryStore.isWithinCapacity(maps.store().bytes(), member.limitBytes()))
                .map(GossipedReplicationPeerInfo::identity)
                .filter(maps.fallback().readers()::contains)
                .collect(Collectors.toSet());
        if (!maps.isUpToDate() || readers.isEmpty() || maps.fallback().hasWork()) {
            return Optional.empty();
        }
        maps.seal(); // the readers confirm only the current version
        return Optional.of(node.awaitKnown(maps.fallbackVersion(), readers, CONFIRMATION_ROUND)
                .map(late -> {
                    // A reader that is declared dead meanwhile is not late, but has confirmed nothing.
                    List<NodeIdentity> holders = readers.stream()
                            .filter(reader -> !late.contains(reader)
                                    && maps.fallback().readers().contains(reader))
                            .toList();
                    boolean isPartial = maps.fallback().omitted() > 0;
                    if (!isTaken(holders)
                            || (isPartial && isTaken(maps.replica().status().synchronizedPeers()))) {
                        return unconfirmed(); // a connected peer can still take all entries
                    }
                    return isPartial ? new Answer.Fail(omission()) : Answer.PROCEED;
                }));
    }

    private String omission() {
        return maps.fallback().omitted()
                + " entries are not handed over, because they exceed the size limits of the gossip fallback. "
                + MapHealthCheck.fallbackReason(maps);
    }

    private Answer unconfirmed() {
        return new Answer.Wait(MemberNamesAbbreviator.of(candidates())
                + " did not confirm them in time. Check that they are running, their load, their max-map-bytes"
                + " and the TCP peer port (peer-port), and stop members one at a time");
    }

    /** {@return the members that could still become heirs, even if they are silent now} */
    public List<NodeIdentity> candidates() {
        return staying().stream()
                .filter(this::isWorthWaitingFor)
                .map(GossipedReplicationPeerInfo::identity)
                .toList();
    }

    private boolean isWorthWaitingFor(GossipedReplicationPeerInfo member) {
        long limitMillis = member.wasLive() ? RECENT_MILLIS : NEWLY_LISTED_MILLIS;
        return member.isLive() || maps.nowMillis() - member.changedAtMillis() < limitMillis;
    }

    public boolean hasLiveCandidate() {
        return staying().stream().anyMatch(GossipedReplicationPeerInfo::isLive);
    }

    /** {@return whether this member has entries, or removals that an absent member may need} */
    public boolean isAnythingAtStake() {
        return maps.store().bytes() > 0
                || (hasHistory() && (!staying().isEmpty() || maps.store().isMemberAbsent()));
    }

    private boolean hasHistory() {
        return !maps.store().seen().isEmpty();
    }

    /** {@return the other members with a cluster manager that are neither leaving nor gone} */
    private List<GossipedReplicationPeerInfo> staying() {
        List<NodeIdentity> leaving = maps.replica().status().leavingPeers();
        return maps.others().stream()
                .filter(member -> member.intendsToStay() && !leaving.contains(member.identity()))
                .toList();
    }

    /** {@return whether one of the members that have the entries stays} */
    private boolean isTaken(List<NodeIdentity> holders) {
        return maps.others().stream().anyMatch(member -> member.intendsToStay() && holders.contains(member.identity()));
    }
}
