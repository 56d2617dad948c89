/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sends updates immediately in unsolicited ACKs, to both neighbours in identity order and to random other members. Each
 * receiver forwards what was new to it, so a write reaches all members within milliseconds. The gossip rounds continue
 * unchanged, and repair losses.
 *
 * <p>The neighbours ensure full coverage: four random targets would miss some member in five of six writes. Only
 * updates that advance a copy are forwarded, so each member pushes each change once. Resets and the first state of a
 * joining member are left to the rounds.
 *
 * <p>The pause between two pushes keeps a burst of writes from becoming a message storm, and limits the amplification
 * of forged changes. An isolated write is never delayed.
 */
public final class EagerUpdatePusher {
    /** The size of a push. Updates that do not fit wait for the next push, but not beyond the next round. */
    public static final int MAX_BYTES = OutgoingMessageEncoder.UNFRAGMENTED_BYTES;

    /**
     * The number of versions that are repeated. A delta that starts beyond the receiver's version is rejected, as are
     * all later ones.
     */
    private static final int REPEATED_VERSIONS = 2;

    /**
     * The number of rounds for which versions are repeated. By then, gossip has delivered them to members that missed
     * the push.
     */
    private static final int RECENT_ROUNDS = 3;

    /**
     * The number of members with pending updates above which a bulk push is used. One packet per pause would carry
     * about 500 changes per second, and a member that falls behind rejects all that follow. Bulk pushes are therefore
     * rarer, longer and compressed, and repeat no versions.
     */
    private static final int BULK_MEMBERS = 8;

    private static final int BULK_BYTES = 16_384;
    private static final int BULK_PAUSES = 3;

    /** The version above which a state has recently grown, and the last round in which it grew. */
    private record Recent(long above, long round) {}

    /** The versions of one state that other members may not have yet: all above {@code above}. */
    private static final class Update {
        final NodeState node;
        long above;
        /** The peer that sent all of these versions, or null if they are local or came from several peers. */
        @Nullable
        GossipAddress source;

        boolean isRemainder;

        Update(NodeState node, long above, @Nullable GossipAddress source) {
            this.node = node;
            this.above = above;
            this.source = source;
        }

        boolean isOver() {
            return Long.compareUnsigned(above, node.maxVersion()) >= 0;
        }

        boolean isOwnedBy(GossipAddress address) {
            return node.identity().gossipAddress().equals(address);
        }
    }

    private final MemberLifecycleRegistry members;
    private final OutgoingMessageEncoder outgoing;
    private final ProtocolVersionNegotiator versions;
    private final EffectBuffer effects;
    private final RandomGenerator random;
    private final Map<NodeState, Update> pending = new LinkedHashMap<>();
    private final Map<NodeState, Recent> recent = new HashMap<>();
    private long round;

    /** The number of pauses that follow the last push, or 0 before the first. */
    private int pauses;

    private long pushedAtNanos;
    private List<TrackedMember> ring = List.of();
    private long ringVersion = -1;

    public EagerUpdatePusher(
            MemberLifecycleRegistry members,
            OutgoingMessageEncoder outgoing,
            ProtocolVersionNegotiator versions,
            EffectBuffer effects,
            RandomGenerator random) {
        this.members = members;
        this.outgoing = outgoing;
        this.versions = versions;
        this.effects = effects;
        this.random = random;
    }

    public boolean isOn() {
        return !members.config().pushPause().isZero();
    }

    /**
     * Records that a state grew beyond a version. {@code source} is the sender of the update, or null for a local
     * write.
     */
    public void grew(NodeState node, long above, @Nullable GossipAddress source) {
        if (!isOn()) {
            return;
        }
        Recent before = recent.get(node);
        if (before == null || before.round != round) {
            recent.put(node, new Recent(before == null ? above : before.above, round));
        }
        Update known = pending.putIfAbsent(node, new Update(node, above, source));
        if (known != null && !Objects.equals(known.source, source)) {
            known.source = null;
        }
    }

    /** Leaves the updates that have not fit so far to the gossip rounds. */
    public void roundBegins() {
        pending.values().removeIf(update -> update.isRemainder);
        round++;
        recent.values().removeIf(growth -> round - growth.round > RECENT_ROUNDS);
    }

    /** Pushes the pending updates, or schedules a wake-up for the end of the pause. */
    public void stepEnds(long nowNanos) {
        if (pending.isEmpty()) {
            return;
        }
        long pauseNanos = members.config().pushPause().toNanos();
        long waitNanos = pauses > 0 ? pushedAtNanos + pauses * pauseNanos - nowNanos : 0;
        if (waitNanos <= 0) {
            push(nowNanos);
            waitNanos = pauses * pauseNanos;
        }
        if (!pending.isEmpty()) {
            effects.wakeWithin(waitNanos);
        }
    }

    private void push(long nowNanos) {
        pending.values()
                .removeIf(
                        update -> update.isOver() || !update.node.equals(members.cluster.find(update.node.identity())));
        boolean isBulk = pending.size() > BULK_MEMBERS;
        Map<NodeState, Long> from = fromVersions(!isBulk);
        Map<Compression, OutgoingMessageEncoder.Push> shared = new EnumMap<>(Compression.class);
        OutgoingMessageEncoder.Push last = null;
        for (GossipAddress target : targets()) {
            // No member is sent its own state, so only an owner of an update needs a datagram of its own.
            boolean isOwner = pending.values().stream().anyMatch(update -> update.isOwnedBy(target));
            // Only a bulk push is long enough to be compressed.
            Compression compression = isBulk ? CompressionChoice.towards(target, members) : Compression.NONE;
            last = isOwner
                    ? write(from, target, isBulk)
                    : shared.computeIfAbsent(compression, _ -> write(from, target, isBulk));
            if (hasNewVersions(last.delta())) {
                pauses = isBulk ? BULK_PAUSES : 1;
                pushedAtNanos = nowNanos;
                effects.send(
                        new Effect.Send(last.datagram(), target, Effect.Purpose.PUSH, EngineStats.DatagramType.ACK));
            }
        }
        if (last != null && last.isTruncated() && hasNewVersions(last.delta())) {
            keepRemainder(last.delta());
        } else {
            pending.clear();
        }
    }

    /** Writes a push. Repeated versions are omitted if they would leave no space for new ones. */
    private OutgoingMessageEncoder.Push write(Map<NodeState, Long> from, GossipAddress target, boolean isBulk) {
        OutgoingMessageEncoder.Push written =
                outgoing.push(versions.version(), from, target, isBulk ? BULK_BYTES : MAX_BYTES);
        if (isBulk || !written.isTruncated() || hasNewVersions(written.delta())) {
            return written;
        }
        return outgoing.push(versions.version(), fromVersions(false), target, MAX_BYTES);
    }

    private Map<NodeState, Long> fromVersions(boolean repeats) {
        Map<NodeState, Long> from = new LinkedHashMap<>();
        for (Update update : pending.values()) {
            from.put(update.node, repeats ? reachBack(update.node, update.above) : update.above);
        }
        return from;
    }

    /** Returns the version at which a delta starts that carries everything above {@code version}. */
    long reachBack(NodeState node, long version) {
        Recent growth = recent.get(node);
        if (growth == null || Long.compareUnsigned(growth.above, version) >= 0) {
            return version;
        }
        return Long.compareUnsigned(version - growth.above, REPEATED_VERSIONS) > 0
                ? version - REPEATED_VERSIONS
                : growth.above;
    }

    private boolean hasNewVersions(Delta delta) {
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            Update update = updateOf(nodeDelta);
            if (update != null && Long.compareUnsigned(nodeDelta.maxVersion(), update.above) > 0) {
                return true;
            }
        }
        return false;
    }

    private void keepRemainder(Delta sent) {
        for (NodeDelta nodeDelta : sent.nodeDeltas()) {
            Update update = updateOf(nodeDelta);
            if (update != null && Long.compareUnsigned(nodeDelta.maxVersion(), update.above) > 0) {
                update.above = nodeDelta.maxVersion();
            }
        }
        pending.values().removeIf(Update::isOver);
        pending.values().forEach(update -> update.isRemainder = true);
    }

    private @Nullable Update updateOf(NodeDelta nodeDelta) {
        NodeState node = members.cluster.find(nodeDelta.identity());
        return node == null ? null : pending.get(node);
    }

    /**
     * Selects both neighbours, and random members up to the fanout, plus one if a random target does not forward
     * pushes. Only members that announce the capability are neighbours, unless none does.
     */
    private Set<GossipAddress> targets() {
        List<TrackedMember> others = ring();
        Set<GossipAddress> targets = new LinkedHashSet<>();
        int fanout = members.config().fanout();
        if (others.isEmpty()) {
            return targets;
        }
        addNeighbour(others, 0, 1, targets);
        if (fanout > 2) {
            addNeighbour(others, others.size() - 1, -1, targets);
        }
        int maxTargets = fanout;
        for (int tries = 4 * fanout; tries > 0 && targets.size() < Math.min(maxTargets, others.size()); tries--) {
            TrackedMember other = others.get(random.nextInt(others.size()));
            GossipAddress address = other.identity().gossipAddress();
            if (hasUpdateFor(address) && targets.add(address) && !forwardsPushes(other)) {
                maxTargets = fanout + 1;
            }
        }
        return targets;
    }

    private void addNeighbour(List<TrackedMember> others, int from, int step, Set<GossipAddress> targets) {
        TrackedMember neighbour = others.get(from);
        for (int i = from; i >= 0 && i < others.size(); i += step) {
            if (forwardsPushes(others.get(i))) {
                neighbour = others.get(i);
                break;
            }
        }
        if (hasUpdateFor(neighbour.identity().gossipAddress())) {
            targets.add(neighbour.identity().gossipAddress());
        }
    }

    private boolean hasUpdateFor(GossipAddress address) {
        return pending.values().stream()
                .anyMatch(update -> !Objects.equals(address, update.source) && !update.isOwnedBy(address));
    }

    private static boolean forwardsPushes(TrackedMember member) {
        return member.capabilities().forwardsPushes();
    }

    /**
     * Returns the other live members in identity order, starting after this node. The list is rebuilt when they change.
     */
    private List<TrackedMember> ring() {
        if (ringVersion != members.peersVersion()) {
            ringVersion = members.peersVersion();
            List<TrackedMember> before = new ArrayList<>();
            List<TrackedMember> others = new ArrayList<>();
            for (TrackedMember member : members.inOrder()) {
                if (member.isLive()
                        && !member.isUnlisted()
                        && members.isPeerAddress(member.identity().gossipAddress())) {
                    boolean isBehind = member.identity().compareTo(members.self.identity()) > 0;
                    (isBehind ? others : before).add(member);
                }
            }
            others.addAll(before);
            ring = others;
        }
        return ring;
    }
}
