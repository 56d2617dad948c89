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
 * Sends what is new at once, in an ACK that nobody asked for: to both neighbours in identity order and to others at random.
 * Whoever learns something does the same, so a write is with everybody within milliseconds. The rounds stay as they are and
 * bring what was lost.
 *
 * <p>The neighbours are what leaves nobody out: four members at random miss somebody in five of six writes. Only growth is
 * passed on, so each member pushes each change once. A reset and the first state of a newcomer are left to the rounds.
 *
 * <p>The pause between two pushes keeps a burst of writes from becoming a storm, and whoever forges a change from having it
 * multiplied at will. A single write never waits for it.
 */
public final class EagerPush {
    /** What any network carries in one packet. What finds no room waits for the next push, but not beyond the next round. */
    public static final int MOST_BYTES = OutgoingMessages.UNFRAGMENTED_BYTES;

    /** Versions told again: a delta that begins beyond what its receiver has is refused, and so are all that follow. */
    private static final int REACH_BACK = 2;

    /** For so many rounds after a change. By then they have brought it to whoever missed the push. */
    private static final int RECENT_ROUNDS = 3;

    /**
     * News of more members at once is a crowd. One packet per pause would carry some 500 changes a second, and who is left
     * behind refuses all that follows. So a crowd goes in fewer and longer datagrams, which are compressed, and tells nothing again.
     */
    private static final int CROWD = 8;

    private static final int CROWD_BYTES = 16_384;
    private static final int CROWD_PAUSES = 3;

    /** A state has been growing from a version on, the last time in this round. */
    private record Recent(long above, long round) {}

    /** What others may not know yet of a state: all above a version. */
    private static final class News {
        final NodeState node;
        long above;
        /** Who told us all of it; null for ourselves, or several. */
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

    /** Takes note that a state grew beyond a version, told by {@code source}, or by ourselves if that is null. */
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

    /** What found no room so far is left to the rounds. */
    public void roundBegins() {
        pending.values().removeIf(news -> news.isRest);
        round++;
        recent.values().removeIf(growth -> round - growth.round > RECENT_ROUNDS);
    }

    /** Pushes what is new, or asks to be woken when the pause is over. */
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
            // Nobody is told about itself: only then does a target need a datagram of its own.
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

    /** What is told again gives way where it leaves no room for anything new. */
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

    /** Where a delta begins that is to tell what lies above a version. */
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
     * Both neighbours, and others at random up to the fanout; one more if one of these does not pass news on. Neighbours are
     * those that say they do, and anybody as long as nobody says so.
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

    /** The other live members in identity order, beginning behind ourselves; collected anew when that changed. */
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
