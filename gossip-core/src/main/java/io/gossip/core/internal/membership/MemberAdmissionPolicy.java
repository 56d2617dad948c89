/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.admission.DeadNodeMemory;
import io.gossip.core.internal.admission.HearsayTable;
import io.gossip.core.internal.admission.TokenBucket;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.reconcile.Digest;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an unknown identity becomes a member. It does so immediately if a live member or a seed node lists
 * it, or if it sends from its own address. Otherwise its heartbeat must have risen since it was first listed. That last
 * rule admits members behind NAT, whose datagrams come from an address that they do not advertise.
 */
public final class MemberAdmissionPolicy {
    static final int MAX_NODE_ID_BYTES = 1_024;

    // The bytes of an encoded identity other than its node id.
    private static final int WIRE_BYTES_BESIDE_ID_V4 = 17;
    private static final int WIRE_BYTES_BESIDE_ID_V6 = 29;

    /** The rate at which unverified members may replace each other. Each one causes two events for every observer. */
    private static final int EVICTIONS_PER_SECOND = 20;

    private final MemberLifecycleRegistry members;
    private final UnverifiedMemberSet unverified;
    private final DeadNodeMemory deadNodes;
    private final HearsayTable candidates;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final RandomGenerator random;
    private final TokenBucket evictions = new TokenBucket(EVICTIONS_PER_SECOND);
    private boolean reportedLimit;

    public MemberAdmissionPolicy(
            MemberLifecycleRegistry members, EffectBuffer effects, EngineCounters counters, RandomGenerator random) {

        this.members = members;
        this.unverified = members.unverified;
        this.deadNodes = members.deadNodes;
        this.effects = effects;
        this.counters = counters;
        this.random = random;
        this.candidates = new HearsayTable(members.config().maxMembers(), candidateExpiryNanos(members.config()));
    }

    private static long candidateExpiryNanos(GossipConfig config) {
        return Math.max(60_000_000_000L, 10 * config.gossipInterval().toNanos());
    }

    public int candidateCount() {
        return candidates.size();
    }

    public void sweep(long nowNanos) {
        candidates.resize(members.config().maxMembers(), candidateExpiryNanos(members.config()));
        candidates.sweep(nowNanos);
        reportedLimit &= members.isFull();
    }

    /** Considers an unknown identity from a digest, and returns the new member, or null if it is not admitted. */
    public @Nullable TrackedMember consider(
            NodeIdentity identity,
            long heartbeat,
            Digest digest,
            GossipAddress source,
            SourceAddressTrustTracker.Level level,
            long nowNanos) {
        if (nodeIdBytes(identity) > MAX_NODE_ID_BYTES) {
            counters.increment(EngineCounter.OVERSIZED_NODE_IDS);
            return null;
        }
        boolean remembered = deadNodes.contains(identity);
        boolean isDirect = identity.gossipAddress().equals(source);
        if (remembered && Long.compareUnsigned(heartbeat, deadNodes.heartbeatOf(identity)) <= 0) {
            // The remembered heartbeat may be forged. Rising direct heartbeats refute it, as for a listed member.
            if (!isDirect
                    || members.sender.listsSuccessor(digest, identity)
                    || !candidates.hearVoice(identity, heartbeat, nowNanos, random)) {
                return null;
            }
        }
        if (isDirect && level != SourceAddressTrustTracker.Level.UNVERIFIED && !members.departed.makeRoom(nowNanos)) {
            members.departed.removePredecessorOf(identity);
        }
        if (level == SourceAddressTrustTracker.Level.TRUSTED) {
            return admit(identity, TrackedMember.Origin.VERIFIED, heartbeat, nowNanos);
        }
        if (isDirect && hasCapacityForSender(source, nowNanos)) {
            return admit(identity, TrackedMember.Origin.SELF_ANNOUNCED, heartbeat, nowNanos);
        }
        boolean rose = remembered || candidates.hear(identity, heartbeat, nowNanos, random);
        if (!rose
                || unverified.isFull()
                || (level == SourceAddressTrustTracker.Level.UNVERIFIED && claimsRestart(identity, digest))) {
            return null;
        }
        return admit(identity, TrackedMember.Origin.RELAYED, heartbeat, nowNanos);
    }

    /**
     * Returns whether an identity would replace this node or a verified live member, at that member's own address, and may be
     * a modified copy of it. A real successor learns of its predecessor from the first response, and then lists both.
     */
    private boolean claimsRestart(NodeIdentity identity, Digest digest) {
        return Stream.concat(
                        Stream.of(members.self.identity()),
                        members.nodeIds.of(identity).stream()
                                .filter(member -> member.isLive() && !member.isUnverified())
                                .map(TrackedMember::identity)
                                .filter(predecessor -> !lists(digest, predecessor)))
                .anyMatch(running -> IdentitySuccessionRule.hasTakenNodeId(identity, running)
                        && IdentitySuccessionRule.hasTakenAddress(identity, running));
    }

    private static boolean lists(Digest digest, NodeIdentity identity) {
        return IntStream.range(0, digest.size()).mapToObj(digest::identity).anyMatch(identity::equals);
    }

    private static int nodeIdBytes(NodeIdentity identity) {
        boolean v6 = identity.gossipAddress().isIpv6();
        return identity.wireLength() - (v6 ? WIRE_BYTES_BESIDE_ID_V6 : WIRE_BYTES_BESIDE_ID_V4);
    }

    private boolean hasCapacityForSender(GossipAddress source, long nowNanos) {
        if (!unverified.hasRoomAt(source)) {
            return false;
        }
        if (!unverified.isFull() || withinRate(nowNanos, this::evictUnverified)) {
            return true;
        }
        counters.increment(EngineCounter.MEMBERS_CAPPED);
        return false;
    }

    private @Nullable TrackedMember admit(
            NodeIdentity identity, TrackedMember.Origin origin, long heartbeat, long nowNanos) {
        boolean verified = origin == TrackedMember.Origin.VERIFIED;
        if (members.isFull() && !(verified ? makeRoom(nowNanos) : withinRate(nowNanos, () -> makeRoom(nowNanos)))) {
            counters.increment(EngineCounter.MEMBERS_CAPPED);
            reportLimit();
            return null;
        }
        candidates.forget(identity);
        return members.admit(identity, origin, heartbeat, nowNanos);
    }

    private boolean makeRoom(long nowNanos) {
        return members.departed.makeRoom(nowNanos) || evictUnverified();
    }

    private boolean withinRate(long nowNanos, BooleanSupplier eviction) {
        if (evictions.available(nowNanos) < 1 || !eviction.getAsBoolean()) {
            return false;
        }
        evictions.take(1, nowNanos);
        return true;
    }

    private boolean evictUnverified() {
        TrackedMember victim = unverified.pickForEviction(random);
        if (victim == null) {
            return false;
        }
        members.evict(victim);
        return true;
    }

    private void reportLimit() {
        if (!reportedLimit) {
            reportedLimit = true;
            effects.notice(
                    Effect.Notice.Kind.MEMBERS_CAPPED,
                    "the limit of " + members.config().maxMembers()
                            + " members is reached, so no more are admitted; raise max-members");
        }
    }
}
