/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds one member's snapshot from its events alone, and checks the invariants that depend on the order of events.
 */
final class EventReplayChecker {
    private static final class Copy {
        MemberState state;
        long maxVersion;
        long lastGcVersion;
        boolean isEvicted;
        final Map<String, KeyMutation> keys = new HashMap<>();
        final Map<String, Long> deletedAt = new HashMap<>();

        Copy(MemberState state) {
            this.state = state;
        }
    }

    /** The return of a removed member to the list. It is checked at the next snapshot, which shows the heartbeat. */
    private record Relisting(long removedAtHeartbeat, boolean isWaived) {}

    private final ViolationLog log;
    private final ActiveInvariantWaivers waivers;
    private final ProtocolLimitWaiverTracker waiverTracker;
    private final WriteHistoryTable histories;
    private final NodeIdentity self;
    private final Map<NodeIdentity, Copy> copies = new HashMap<>();
    private final Map<NodeIdentity, Long> heartbeats = new HashMap<>();
    private final Map<NodeIdentity, Long> removedAt = new HashMap<>();
    private final Map<NodeIdentity, Relisting> relisted = new HashMap<>();

    EventReplayChecker(
            ViolationLog log,
            ActiveInvariantWaivers waivers,
            ProtocolLimitWaiverTracker waiverTracker,
            WriteHistoryTable histories,
            ClusterSnapshot start) {
        this.waivers = waivers;
        this.waiverTracker = waiverTracker;
        this.log = log;
        this.histories = histories;
        this.self = start.self();
        for (MemberSnapshot member : start.members()) {
            Copy copy = new Copy(member.state());
            copy.maxVersion = member.node().maxVersion();
            copy.lastGcVersion = member.node().lastGcVersion();
            member.node().entries().forEach(e -> copy.keys.put(e.key(), e));
            copies.put(member.identity(), copy);
        }
    }

    boolean hasRemoved(NodeIdentity member) {
        return removedAt.containsKey(member);
    }

    void apply(ClusterEvent event) {
        NodeIdentity identity = event.identity();
        switch (event) {
            case ClusterEvent.MemberJoined _ -> {
                if (copies.put(identity, new Copy(MemberState.DEAD)) != null) {
                    log.report(
                            LawBook.SNAPSHOT_PLUS_EVENTS,
                            self + " reports that " + identity + " joined, although it is already listed");
                }
                Long removed = removedAt.remove(identity);
                boolean isWaived = removed != null && waiverTracker.relisted(self, identity);
                // A running member may be listed again, even if it stops before the next sample. An identity that never
                // ran
                // was forged, and so was the heartbeat with which it was removed.
                if (removed != null && histories.of(identity) != null && !histories.isRunning(identity)) {
                    relisted.put(identity, new Relisting(removed, isWaived));
                }
            }
            case ClusterEvent.MemberAlive _ -> state(identity, MemberState.LIVE);
            case ClusterEvent.MemberDead _ -> state(identity, MemberState.DEAD);
            case ClusterEvent.MemberLeft _ -> state(identity, MemberState.LEFT);
            case ClusterEvent.MemberRemoved _ -> removed(identity);
            case ClusterEvent.KeysChanged changed -> changed(changed);
        }
    }

    private void state(NodeIdentity identity, MemberState state) {
        Copy copy = copies.get(identity);
        if (copy == null) {
            log.report(
                    LawBook.SNAPSHOT_PLUS_EVENTS, self + " reports the unlisted member " + identity + " as " + state);
        } else {
            copy.state = state;
            copy.isEvicted &= state != MemberState.LIVE;
        }
    }

    private void removed(NodeIdentity identity) {
        if (copies.remove(identity) == null) {
            log.report(LawBook.SNAPSHOT_PLUS_EVENTS, self + " removes " + identity + ", which is not listed");
        }
        Long heartbeat = heartbeats.remove(identity);
        if (heartbeat != null) {
            removedAt.put(identity, heartbeat);
        }
    }

    private void changed(ClusterEvent.KeysChanged event) {
        Copy copy = copies.get(event.identity());
        if (copy == null) {
            log.report(LawBook.SNAPSHOT_PLUS_EVENTS, self + " reports keys of the unlisted member " + event.identity());
            return;
        }
        if (isEviction(event)) {
            evict(event.identity(), copy);
            return;
        }
        if (copy.isEvicted) {
            log.report(
                    LawBook.LIVE_MEMBERS_FIRST,
                    self + " stores keys of the evicted " + event.identity() + ", which is not live");
        }
        int byGc = Long.compareUnsigned(event.lastGcVersion(), copy.lastGcVersion);
        if (byGc < 0 || (byGc == 0 && Long.compareUnsigned(event.maxVersion(), copy.maxVersion) < 0)) {
            log.report(
                    LawBook.VERSIONS_NEVER_DECREASE,
                    "at %s, %s went back from GC version %d and max version %d to GC version %d and max version %d"
                            .formatted(
                                    self,
                                    event.identity(),
                                    copy.lastGcVersion,
                                    copy.maxVersion,
                                    event.lastGcVersion(),
                                    event.maxVersion()));
        }
        copy.lastGcVersion = event.lastGcVersion();
        copy.maxVersion = event.maxVersion();
        if (event.reset()) {
            copy.keys.clear();
        }
        for (KeyChange change : event.changes()) {
            apply(event.identity(), copy, change);
        }
    }

    private static boolean isEviction(ClusterEvent.KeysChanged event) {
        return event.reset() && event.changes().isEmpty() && event.maxVersion() == 0 && event.lastGcVersion() == 0;
    }

    /**
     * Resets the copy, because after an eviction the member knows no more about the owner than a joining member does.
     */
    private void evict(NodeIdentity owner, Copy copy) {
        if (copy.state == MemberState.LIVE) {
            log.report(LawBook.LIVE_MEMBERS_FIRST, self + " evicts the keys of " + owner + ", which is live");
        }
        Copy blank = new Copy(copy.state);
        blank.isEvicted = true;
        copies.put(owner, blank);
    }

    private void apply(NodeIdentity owner, Copy copy, KeyChange change) {
        KeyMutation mutation = WriteHistoryTable.mutation(change);
        if (mutation == null) {
            copy.keys.remove(change.key());
            return;
        }
        copy.keys.put(change.key(), mutation);
        Long deletedAt = copy.deletedAt.get(change.key());
        if (change.kind() == KeyChange.Kind.DELETED) {
            // A forged tombstone deletes nothing, so the real key may return even after the waiver has ended.
            WriteHistoryTable.History history = histories.of(owner);
            boolean isForged = history == null || !history.latestRun().wrote(mutation);
            if (!isForged || !waivers.covers(LawBook.NO_RESURRECTION_OF_KEYS, owner)) {
                copy.deletedAt.put(change.key(), change.version());
            }
        } else if (deletedAt != null && Long.compareUnsigned(change.version(), deletedAt) <= 0) {
            log.report(
                    LawBook.NO_RESURRECTION_OF_KEYS,
                    owner,
                    "at %s, key '%s' of %s came back with version %d after its deletion at version %d"
                            .formatted(self, change.key(), owner, change.version(), deletedAt));
        }
    }

    void compare(ClusterSnapshot snapshot) {
        if (snapshot.members().size() != copies.size()) {
            log.report(
                    LawBook.SNAPSHOT_PLUS_EVENTS,
                    self + " lists " + snapshot.members().size() + " members, but its events give " + copies.size());
        }
        for (MemberSnapshot member : snapshot.members()) {
            String difference = difference(copies.get(member.identity()), member);
            if (difference != null) {
                log.report(
                        LawBook.SNAPSHOT_PLUS_EVENTS,
                        "in the snapshot of " + self + ", " + member.identity() + " " + difference);
            }
            long heartbeat = member.node().heartbeat();
            heartbeats.put(member.identity(), heartbeat);
            Relisting relisting = relisted.remove(member.identity());
            // A running member may have a lower heartbeat than it was removed with, because that one may have been
            // forged.
            if (relisting != null
                    && Long.compareUnsigned(heartbeat, relisting.removedAtHeartbeat()) <= 0
                    && !histories.isRunning(member.identity())) {
                log.report(
                        LawBook.NO_RESURRECTION_OF_MEMBERS,
                        relisting.isWaived(),
                        "at %s, %s is listed again with heartbeat %d, but it was removed with heartbeat %d"
                                .formatted(self, member.identity(), heartbeat, relisting.removedAtHeartbeat()));
            }
        }
    }

    private static @Nullable String difference(@Nullable Copy copy, MemberSnapshot member) {
        if (copy == null) {
            return "is listed, but no event announced it";
        }
        if (copy.state != member.state()) {
            return "is " + member.state() + ", but its events give " + copy.state;
        }
        if (copy.maxVersion != member.node().maxVersion()
                || copy.lastGcVersion != member.node().lastGcVersion()) {
            return "has GC version " + member.node().lastGcVersion() + " and max version "
                    + member.node().maxVersion() + ", but its events give " + copy.lastGcVersion + " and "
                    + copy.maxVersion;
        }
        if (copy.keys.size() != member.node().entries().size()) {
            return "has " + member.node().entries().size() + " keys, but its events give " + copy.keys.size();
        }
        for (KeyMutation entry : member.node().entries()) {
            if (!Objects.equals(copy.keys.get(entry.key()), entry)) {
                return "has " + entry + ", but its events give " + copy.keys.get(entry.key());
            }
        }
        return null;
    }
}
