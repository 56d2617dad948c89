/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.admission;

import io.gossip.core.admission.DeadNodeMemory;
import io.gossip.core.admission.HearsayTable;
import io.gossip.core.admission.TokenBucket;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.membership.SourceTrust;
import io.gossip.core.internal.membership.UnverifiedMembers;
import io.gossip.core.reconcile.Digest;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an unknown identity becomes a member. It does so immediately if a live member or a seed node lists
 * it, or if it sends from its own address. Otherwise its heartbeat must have risen since it was first listed. That last
 * rule admits members behind NAT, whose datagrams come from an address that they do not advertise.
 */
public final class MemberAdmission {
    public static final int MAX_NODE_ID_BYTES = 1_024;

    // The bytes of an encoded identity other than its node id.
    private static final int WIRE_BYTES_BESIDE_ID_V4 = 17;
    private static final int WIRE_BYTES_BESIDE_ID_V6 = 29;

    /** The rate at which unverified members may replace each other. Each one causes two events for every observer. */
    private static final int EVICTIONS_PER_SECOND = 20;

    private final MemberRegistry members;
    private final UnverifiedMembers strangers;
    private final DeadNodeMemory deadNodes;
    private final HearsayTable hearsay;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final RandomGenerator random;
    private final TokenBucket evictions = new TokenBucket(EVICTIONS_PER_SECOND);
    private boolean toldOfCap;

    public MemberAdmission(
            MemberRegistry members, EffectBuffer effects, EngineCounters counters, RandomGenerator random) {

        this.members = members;
        this.strangers = members.strangers;
        this.deadNodes = members.deadNodes;
        this.effects = effects;
        this.counters = counters;
        this.random = random;
        this.hearsay = new HearsayTable(members.config().maxMembers(), hearsayNanos(members.config()));
    }

    private static long hearsayNanos(GossipConfig config) {
        return Math.max(60_000_000_000L, 10 * config.gossipInterval().toNanos());
    }

    public int hearsaySize() {
        return hearsay.size();
    }

    public void sweep(long nowNanos) {
        hearsay.resize(members.config().maxMembers(), hearsayNanos(members.config()));
        hearsay.sweep(nowNanos);
        toldOfCap &= members.isFull();
    }

    /** Considers an unknown identity from a digest, and returns the new member, or null if it is not admitted. */
    public @Nullable Member consider(
            NodeIdentity identity,
            long heartbeat,
            Digest digest,
            GossipAddress source,
            SourceTrust.Level level,
            long nowNanos) {
        if (nodeIdBytes(identity) > MAX_NODE_ID_BYTES) {
            counters.oversizedNodeIds++;
            return null;
        }
        boolean remembered = deadNodes.contains(identity);
        boolean ownVoice = identity.gossipAddress().equals(source);
        if (remembered && Long.compareUnsigned(heartbeat, deadNodes.heartbeatOf(identity)) <= 0) {
            // The remembered heartbeat may be forged. Rising direct heartbeats refute it, as for a listed member.
            if (!ownVoice
                    || members.sender.listsSuccessor(digest, identity)
                    || !hearsay.hearVoice(identity, heartbeat, nowNanos, random)) {
                return null;
            }
        }
        if (level == SourceTrust.Level.VOUCHES) {
            return admit(identity, Member.Origin.PROVEN, heartbeat, nowNanos);
        }
        if (ownVoice && roomForSpeaker(source, nowNanos)) {
            return admit(identity, Member.Origin.SPOKE, heartbeat, nowNanos);
        }
        boolean rose = remembered || hearsay.hear(identity, heartbeat, nowNanos, random);
        if (!rose || strangers.isFull()) {
            return null;
        }
        return admit(identity, Member.Origin.RISEN, heartbeat, nowNanos);
    }

    private static int nodeIdBytes(NodeIdentity identity) {
        boolean v6 = identity.gossipAddress().isIpv6();
        return identity.wireLength() - (v6 ? WIRE_BYTES_BESIDE_ID_V6 : WIRE_BYTES_BESIDE_ID_V4);
    }

    private boolean roomForSpeaker(GossipAddress source, long nowNanos) {
        if (!strangers.hasRoomAt(source)) {
            return false;
        }
        if (!strangers.isFull() || evictForStranger(nowNanos)) {
            return true;
        }
        counters.membersCapped++;
        return false;
    }

    private @Nullable Member admit(NodeIdentity identity, Member.Origin origin, long heartbeat, long nowNanos) {
        boolean proven = origin == Member.Origin.PROVEN;
        if (members.isFull() && !(proven ? evictStranger() : evictForStranger(nowNanos))) {
            counters.membersCapped++;
            tellOfCap();
            return null;
        }
        hearsay.forget(identity);
        return members.admit(identity, origin, heartbeat, nowNanos);
    }

    private boolean evictForStranger(long nowNanos) {
        if (evictions.available(nowNanos) < 1 || !evictStranger()) {
            return false;
        }
        evictions.take(1, nowNanos);
        return true;
    }

    private boolean evictStranger() {
        Member victim = strangers.pickForEviction(random);
        if (victim == null) {
            return false;
        }
        members.evict(victim);
        return true;
    }

    private void tellOfCap() {
        if (!toldOfCap) {
            toldOfCap = true;
            effects.notice(
                    Effect.Notice.Kind.MEMBERS_CAPPED,
                    "the cap on members is reached; further members are not admitted (raise max-members)");
        }
    }
}
