/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.dissemination.ProtocolVersionNegotiator;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.table.Copies;
import io.gossip.core.internal.table.Heartbeats;
import io.gossip.core.internal.table.SeedReplies;
import io.gossip.core.state.AppliedDelta;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link ClusterAccess} for one function call, at one point in time. */
final class CallScopedClusterAccess implements ClusterAccess, Copies.Source, Heartbeats, SeedReplies.Source {
    private final MemberLifecycleRegistry members;
    private final LocalStateWriter localState;
    private final GossipRoundRunner rounds;
    private final ProtocolVersionNegotiator versions;
    private final EffectBuffer effects;
    private final EngineStatsSnapshotFactory statsFactory;
    private final long nowNanos;
    private final boolean closed;
    private boolean wroteKeys;

    CallScopedClusterAccess(
            MemberLifecycleRegistry members,
            LocalStateWriter localState,
            GossipRoundRunner rounds,
            ProtocolVersionNegotiator versions,
            EffectBuffer effects,
            EngineStatsSnapshotFactory statsFactory,
            long nowNanos,
            boolean closed) {
        this.members = members;
        this.localState = localState;
        this.rounds = rounds;
        this.versions = versions;
        this.effects = effects;
        this.statsFactory = statsFactory;
        this.nowNanos = nowNanos;
        this.closed = closed;
    }

    boolean wroteKeys() {
        return wroteKeys;
    }

    private LocalStateWriter keysToWrite() {
        requireRunning();
        wroteKeys = true;
        return localState;
    }

    private void requireRunning() {
        if (closed) {
            throw new IllegalStateException(
                    "the node is closed, so its state can only be read; write before closing it, or start a new node");
        }
    }

    @Override
    public NodeIdentity self() {
        return members.self.identity();
    }

    @Override
    public ProtocolVersion protocolVersion() {
        return versions.version();
    }

    @Override
    public String clusterId() {
        return members.config().clusterId();
    }

    @Override
    public WriteResult set(String key, String value) {
        return keysToWrite().set(key, value, nowNanos);
    }

    @Override
    public WriteResult setWithTtl(String key, String value) {
        return keysToWrite().setWithTtl(key, value, nowNanos);
    }

    @Override
    public void validate(String key, String value) {
        LocalWriteValidator.checkUserKey(key, members.config());
        new LocalWriteValidator(members.config()).checkEntry(key, value);
    }

    @Override
    public WriteResult delete(String key) {
        return keysToWrite().delete(key, nowNanos);
    }

    @Override
    public WriteResult deleteAfterTtl(String key) {
        return keysToWrite().deleteAfterTtl(key, nowNanos);
    }

    @Override
    public WriteResult touch(String key) {
        return keysToWrite().touch(key, nowNanos);
    }

    @Override
    public WriteResult setReserved(String key, Optional<String> value) {
        requireRunning();
        return localState.setReserved(key, value, nowNanos);
    }

    @Override
    public Optional<String> get(String key) {
        return members.self.value(key);
    }

    @Override
    public Optional<VersionedValue> getVersioned(NodeIdentity member, String key) {
        NodeState node = listed(member);
        return node == null ? Optional.empty() : Optional.ofNullable(node.get(key));
    }

    @Override
    public List<KeyMutation> keys(NodeIdentity member, String prefix) {
        NodeState node = listed(member);
        return node == null ? List.of() : node.visible(prefix);
    }

    @Override
    public Optional<NodeSnapshot> node(NodeIdentity member) {
        NodeState node = listed(member);
        return node == null ? Optional.empty() : Optional.of(node.snapshot());
    }

    @Override
    public long heartbeat(NodeIdentity member) {
        NodeState node = listed(member);
        return node == null ? 0 : node.heartbeat();
    }

    @Override
    public ClusterSnapshot snapshot() {
        List<MemberSnapshot> listed = new ArrayList<>();
        for (NodeState node : members.cluster.inOrder()) {
            TrackedMember member = members.find(node.identity());
            if (member == null) {
                listed.add(new MemberSnapshot(node.snapshot(), MemberState.LIVE));
            } else if (!member.isUnlisted()) {
                listed.add(new MemberSnapshot(member.shown().snapshot(), member.state()));
            }
        }
        return new ClusterSnapshot(members.config().clusterId(), members.self.identity(), listed, rounds.seedNodes());
    }

    @Override
    public List<GossipAddress> seedAddresses() {
        return rounds.seedNodes();
    }

    @Override
    public List<NodeIdentity> liveNodes() {
        return identitiesThatAre(true);
    }

    @Override
    public List<NodeIdentity> deadNodes() {
        return identitiesThatAre(false);
    }

    @Override
    public List<NodeIdentity> scheduledForDeletionNodes() {
        return members.inOrder().stream()
                .filter(member -> member.isScheduledForDeletion() && !member.isUnlisted())
                .map(TrackedMember::identity)
                .toList();
    }

    private List<NodeIdentity> identitiesThatAre(boolean live) {
        List<NodeIdentity> identities = new ArrayList<>();
        for (NodeState node : members.cluster.inOrder()) {
            TrackedMember member = members.find(node.identity());
            boolean isLive = member == null || member.isLive();
            if (isLive == live && (member == null || !member.isUnlisted())) {
                identities.add(node.identity());
            }
        }
        return identities;
    }

    @Override
    public List<MemberVitals> vitals() {
        List<MemberVitals> vitals = new ArrayList<>();
        for (TrackedMember member : members.inOrder()) {
            if (!member.isUnlisted()) {
                vitals.add(vitalsOf(member));
            }
        }
        return vitals;
    }

    private MemberVitals vitalsOf(TrackedMember member) {
        int slot = member.slot();
        long listenedNanos = members.hearing().listenedNanos(nowNanos);
        double phi = members.detector.phi(slot, listenedNanos);
        double timeout = members.detector.detectionTimeoutNanos(slot);
        long silence = members.detector.silenceNanos(slot, listenedNanos);
        long removedIn =
                member.graceSinceNanos() + members.config().deadNodeGrace().toNanos() - nowNanos;
        return new MemberVitals(
                member.identity(),
                member.state(),
                Double.isNaN(phi) ? OptionalDouble.empty() : OptionalDouble.of(phi),
                silence < 0 ? OptionalLong.empty() : OptionalLong.of(silence),
                Double.isNaN(timeout) ? OptionalLong.empty() : OptionalLong.of((long) timeout),
                member.isLive() ? OptionalLong.empty() : OptionalLong.of(Math.max(0, removedIn)),
                members.heartbeats.accepted(slot),
                Optional.ofNullable(member.verificationFailure()));
    }

    @Override
    public EngineStats stats() {
        return statsFactory.stats();
    }

    @Override
    public Copies copies() {
        return members.transfers;
    }

    @Override
    public SeedReplies seedReplies() {
        return members.seedReplies;
    }

    @Override
    public boolean resetNodeStateIfUpdate(
            NodeIdentity identity, List<KeyMutation> entries, long maxVersion, long lastGcVersion) {
        requireRunning();
        if (identity.equals(members.self.identity())) {
            throw new IllegalArgumentException("cannot replace the state of " + identity
                    + ", because it is the local node; use set and delete instead");
        }
        TrackedMember member = members.find(identity);
        if (member == null) {
            if (members.deadNodes.contains(identity) || members.isFull()) {
                return false;
            }
            new NodeState(identity)
                    .replaceIfNewer(entries, maxVersion, lastGcVersion, nowNanos); // validates before any change
            member = members.admit(identity, TrackedMember.Origin.VERIFIED, 0, nowNanos);
        }
        if (member.isEvicted()) {
            new NodeState(identity).replaceIfNewer(entries, maxVersion, lastGcVersion, nowNanos); // validates first
            members.evicted.release(member);
        }
        Optional<AppliedDelta> applied = member.node.replaceIfNewer(entries, maxVersion, lastGcVersion, nowNanos);
        if (applied.isPresent() && !member.isUnlisted()) {
            effects.changed(new ClusterEvent.KeysChanged(
                    identity,
                    applied.get().reset(),
                    maxVersion,
                    lastGcVersion,
                    applied.get().changes()));
        }
        if (applied.isPresent()) {
            members.keysChanged(member, nowNanos);
        }
        return applied.isPresent();
    }

    @Override
    public boolean remove(NodeIdentity identity) {
        requireRunning();
        TrackedMember member = members.find(identity);
        if (member == null || member.isLive() || member.isUnlisted()) {
            return false;
        }
        members.unlist(member);
        return true;
    }

    private @Nullable NodeState listed(NodeIdentity identity) {
        TrackedMember member = members.find(identity);
        if (member != null) {
            return member.isUnlisted() ? null : member.shown();
        }
        return identity.equals(members.self.identity()) ? members.self : null;
    }
}
