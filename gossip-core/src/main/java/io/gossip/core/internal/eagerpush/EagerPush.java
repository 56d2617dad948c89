/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.eagerpush;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.negotiation.ProtocolNegotiator;
import io.gossip.core.internal.sending.OutgoingMessages;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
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
public final class EagerPush {
    /** The size of a push. Updates that do not fit wait for the next push, but not beyond the next round. */
    public static final int MOST_BYTES = OutgoingMessages.UNFRAGMENTED_BYTES;

    /**
     * The number of versions that are repeated. A delta that starts beyond the receiver's version is rejected, as are
     * all later ones.
     */
    private static final int REACH_BACK = 2;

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
    private static final int CROWD = 8;

    private static final int CROWD_BYTES = 16_384;
    private static final int CROWD_PAUSES = 3;

    /** The version above which a state has recently grown, and the last round in which it grew. */
    private record Recent(long above, long round) {}

    /** The versions of one state that other members may not have yet: all above {@code above}. */
    private static final class News {
        final NodeState node;
        long above;
        /** The peer that sent all of these versions, or null if they are local or came from several peers. */
        @Nullable
        GossipAddress source;

        boolean isRest;

        News(NodeState node, long above, @Nullable GossipAddress source) {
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

    private final MemberRegistry members;
    private final OutgoingMessages outgoing;
    private final ProtocolNegotiator versions;
    private final EffectBuffer effects;
    private final RandomGenerator random;
    private final Map<NodeState, News> pending = new LinkedHashMap<>();
    private final Map<NodeState, Recent> recent = new HashMap<>();
    private long round;

    /** How many pauses follow the last push; 0 before the first. */
    private int pauses;

    private long pushedAtNanos;
    private List<Member> ring = List.of();
    private long ringVersion = -1;

    public EagerPush(
            MemberRegistry members,
            OutgoingMessages outgoing,
            ProtocolNegotiator versions,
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
        News known = pending.putIfAbsent(node, new News(node, above, source));
        if (known != null && !Objects.equals(known.source, source)) {
            known.source = null;
        }
    }

    /** Leaves the updates that have not fit so far to the gossip rounds. */
    public void roundBegins() {
        pending.values().removeIf(news -> news.isRest);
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
                .removeIf(news -> news.isOver() || !news.node.equals(members.cluster.find(news.node.identity())));
        boolean isCrowd = pending.size() > CROWD;
        Map<NodeState, Long> from = fromVersions(!isCrowd);
        OutgoingMessages.News shared = null;
        OutgoingMessages.News last = null;
        for (GossipAddress target : targets()) {
            // No member is sent its own state, so only an owner of an update needs a datagram of its own.
            boolean isOwner = pending.values().stream().anyMatch(news -> news.isOwnedBy(target));
            last = isOwner || shared == null ? write(from, target, isCrowd) : shared;
            shared = isOwner ? shared : last;
            if (tellsSomething(last.delta())) {
                pauses = isCrowd ? CROWD_PAUSES : 1;
                pushedAtNanos = nowNanos;
                effects.send(
                        new Effect.Send(last.datagram(), target, Effect.Purpose.PUSH, EngineStats.DatagramType.ACK));
            }
        }
        if (last != null && last.isCut() && tellsSomething(last.delta())) {
            keepRest(last.delta());
        } else {
            pending.clear();
        }
    }

    /** Writes a push. Repeated versions are omitted if they would leave no space for new ones. */
    private OutgoingMessages.News write(Map<NodeState, Long> from, GossipAddress target, boolean isCrowd) {
        OutgoingMessages.News written =
                outgoing.news(versions.version(), from, target, isCrowd ? CROWD_BYTES : MOST_BYTES);
        if (isCrowd || !written.isCut() || tellsSomething(written.delta())) {
            return written;
        }
        return outgoing.news(versions.version(), fromVersions(false), target, MOST_BYTES);
    }

    private Map<NodeState, Long> fromVersions(boolean repeats) {
        Map<NodeState, Long> from = new LinkedHashMap<>();
        for (News news : pending.values()) {
            from.put(news.node, repeats ? reachBack(news.node, news.above) : news.above);
        }
        return from;
    }

    /** Returns the version at which a delta starts that carries everything above {@code version}. */
    public long reachBack(NodeState node, long version) {
        Recent growth = recent.get(node);
        if (growth == null || Long.compareUnsigned(growth.above, version) >= 0) {
            return version;
        }
        return Long.compareUnsigned(version - growth.above, REACH_BACK) > 0 ? version - REACH_BACK : growth.above;
    }

    private boolean tellsSomething(Delta delta) {
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            News news = newsOf(nodeDelta);
            if (news != null && Long.compareUnsigned(nodeDelta.maxVersion(), news.above) > 0) {
                return true;
            }
        }
        return false;
    }

    private void keepRest(Delta sent) {
        for (NodeDelta nodeDelta : sent.nodeDeltas()) {
            News news = newsOf(nodeDelta);
            if (news != null && Long.compareUnsigned(nodeDelta.maxVersion(), news.above) > 0) {
                news.above = nodeDelta.maxVersion();
            }
        }
        pending.values().removeIf(News::isOver);
        pending.values().forEach(news -> news.isRest = true);
    }

    private @Nullable News newsOf(NodeDelta nodeDelta) {
        NodeState node = members.cluster.find(nodeDelta.identity());
        return node == null ? null : pending.get(node);
    }

    /**
     * Selects both neighbours, and random members up to the fanout, plus one if a random target does not forward
     * pushes. Only members that announce the capability are neighbours, unless none does.
     */
    private Set<GossipAddress> targets() {
        List<Member> others = ring();
        Set<GossipAddress> targets = new LinkedHashSet<>();
        int fanout = members.config().fanout();
        if (others.isEmpty()) {
            return targets;
        }
        addNeighbour(others, 0, 1, targets);
        if (fanout > 2) {
            addNeighbour(others, others.size() - 1, -1, targets);
        }
        int most = fanout;
        for (int tries = 4 * fanout; tries > 0 && targets.size() < Math.min(most, others.size()); tries--) {
            Member other = others.get(random.nextInt(others.size()));
            GossipAddress address = other.identity().gossipAddress();
            if (isNewsTo(address) && targets.add(address) && !passesOn(other)) {
                most = fanout + 1;
            }
        }
        return targets;
    }

    private void addNeighbour(List<Member> others, int from, int step, Set<GossipAddress> targets) {
        Member neighbour = others.get(from);
        for (int i = from; i >= 0 && i < others.size(); i += step) {
            if (passesOn(others.get(i))) {
                neighbour = others.get(i);
                break;
            }
        }
        if (isNewsTo(neighbour.identity().gossipAddress())) {
            targets.add(neighbour.identity().gossipAddress());
        }
    }

    private boolean isNewsTo(GossipAddress address) {
        return pending.values().stream()
                .anyMatch(news -> !Objects.equals(address, news.source) && !news.isOwnedBy(address));
    }

    private static boolean passesOn(Member member) {
        return member.capabilities().passesOn();
    }

    /**
     * Returns the other live members in identity order, starting after this node. The list is rebuilt when they change.
     */
    private List<Member> ring() {
        if (ringVersion != members.peersVersion()) {
            ringVersion = members.peersVersion();
            List<Member> before = new ArrayList<>();
            List<Member> others = new ArrayList<>();
            for (Member member : members.inOrder()) {
                if (member.isLive()
                        && !member.isUnlisted()
                        && members.canBeElsewhere(member.identity().gossipAddress())) {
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
