/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.admission.MemberAdmission;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.failuredetection.HeartbeatArrivals;
import io.gossip.core.internal.failuredetection.RelayedHeartbeatBatch;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.membership.SourceTrust;
import io.gossip.core.internal.protocolv2.ResolvedDigest;
import io.gossip.core.internal.receipts.ReceiptTracker;
import io.gossip.core.reconcile.Digest;
import org.jspecify.annotations.Nullable;

/** Extracts the heartbeats from a received digest, and admits the unknown members that it lists. */
final class DigestProcessor {
    private final MemberRegistry members;
    private final MemberAdmission admission;
    private final LocalState ownState;
    private final EngineCounters counters;
    private final EffectBuffer effects;
    private final ReceiptTracker receipts;
    private boolean cameFromLiveMember;

    /**
     * The context that all entries of one digest share. {@code listenedNanos} is the time on the clock of
     * {@link MemberRegistry#hearing()}. The batch of relayed heartbeats is applied after the last entry.
     */
    private record Speaker(
            GossipAddress address,
            Digest digest,
            @Nullable ResolvedDigest reading,
            SourceTrust.Level level,
            boolean isAuthenticated,
            long nowNanos,
            long listenedNanos,
            RelayedHeartbeatBatch hearsay) {}

    DigestProcessor(
            MemberRegistry members,
            MemberAdmission admission,
            LocalState ownState,
            EngineCounters counters,
            EffectBuffer effects,
            ReceiptTracker receipts) {
        this.members = members;
        this.admission = admission;
        this.ownState = ownState;
        this.counters = counters;
        this.effects = effects;
        this.receipts = receipts;
    }

    /** Processes a digest. {@code reading} holds the content of its V2 buckets, and is null for V0 and V1. */
    void take(Digest digest, @Nullable ResolvedDigest reading, GossipAddress source, long nowNanos) {
        members.index.expectLookups(digest.size());
        members.index.digestBegins();
        cameFromLiveMember = false;
        SourceTrust.Level level = members.trust.of(source);
        if (level == SourceTrust.Level.VOUCHES) {
            members.hearing().heard(nowNanos);
        }
        var speaker = new Speaker(
                source,
                digest,
                reading,
                level,
                members.config().authenticated(),
                nowNanos,
                members.hearing().listenedNanos(nowNanos),
                RelayedHeartbeatBatch.begin(members.index.size()));
        if (reading != null) {
            takeBuckets(
                    reading,
                    speaker); // first, because a member that an entry admits may reuse an evicted member's slot
        }
        takeEntries(digest, speaker);
        speaker.hearsay()
                .enter(
                        members,
                        speaker.listenedNanos(),
                        nowNanos,
                        (slot, heartbeat) -> weigh(slot, heartbeat, speaker));
    }

    /**
     * Returns whether the last digest showed that a live member sent it, which saves a lookup. False proves nothing.
     */
    boolean cameFromLiveMember() {
        return cameFromLiveMember;
    }

    private void takeBuckets(ResolvedDigest reading, Speaker speaker) {
        int first = collect(reading, 0, speaker);
        cameFromLiveMember = speaker.isAuthenticated() && first == reading.heard() && reading.heardAllListed();
        for (int i = first; i < reading.heard(); i = collect(reading, i + 1, speaker)) {
            hear(reading.slot(i), reading.heartbeat(i), speaker);
        }
        if (speaker.level() == SourceTrust.Level.VOUCHES) {
            if (reading.showsOwnVersion()) {
                receipts.heard(speaker.address(), members.self.maxVersion());
            }
            ownState.heardOfSelf(reading.ownHeartbeat(), 0, 0, speaker.nowNanos());
        }
    }

    /**
     * Batches heartbeats up to the first that needs validation, and returns its index. This is a separate method
     * because a loop without calls keeps its tables in registers.
     */
    private int collect(ResolvedDigest reading, int from, Speaker speaker) {
        int i = from;
        for (int end = reading.heard(); i < end && goesWithHearsay(reading.slot(i), speaker); i++) {
            int slot = reading.slot(i);
            members.index.mention(slot); // no member is in two buckets
            speaker.hearsay().add(slot, reading.heartbeat(i));
        }
        return i;
    }

    // With authenticated senders, finding the sender among the members of a bucket is not worth the time.
    private boolean goesWithHearsay(int slot, Speaker speaker) {
        return speaker.isAuthenticated() ? members.index.isOrdinary(slot) : isHearsay(slot, speaker);
    }

    private boolean isHearsay(int slot, Speaker speaker) {
        return speaker.level() != SourceTrust.Level.STRANGER
                && members.index.isOrdinary(slot)
                && !members.index.mayBeAt(slot, speaker.address());
    }

    /** Iterates backwards, because the last of two entries for one identity takes precedence. */
    private void takeEntries(Digest digest, Speaker speaker) {
        NodeIdentity self = members.self.identity();
        boolean selfSeen = false;
        for (int i = digest.size() - 1; i >= 0; i--) {
            NodeIdentity identity = digest.identity(i);
            int slot = members.index.slotOf(identity);
            if (slot >= 0) {
                hear(slot, digest.heartbeat(i), speaker);
            } else if (!identity.equals(self)) {
                meet(identity, digest.heartbeat(i), speaker);
            } else if (speaker.level() == SourceTrust.Level.VOUCHES && !selfSeen) {
                selfSeen = true;
                receipts.heard(speaker.address(), digest.maxVersion(i));
                ownState.heardOfSelf(
                        digest.heartbeat(i), digest.lastGcVersion(i), digest.maxVersion(i), speaker.nowNanos());
            }
        }
    }

    private void meet(NodeIdentity identity, long heartbeat, Speaker speaker) {
        Member member = admission.consider(
                identity, heartbeat, speaker.digest(), speaker.address(), speaker.level(), speaker.nowNanos());
        if (member != null) {
            if (member.origin() == Member.Origin.RISEN) {
                HeartbeatArrivals.heard(members, member.slot(), speaker.listenedNanos());
            }
            members.index.mention(member.slot());
        }
    }

    private void hear(int slot, long heartbeat, Speaker speaker) {
        if (!members.index.mention(slot)) {
            return;
        }
        if (isHearsay(slot, speaker)) {
            speaker.hearsay().add(slot, heartbeat);
        } else {
            weigh(slot, heartbeat, speaker);
        }
    }

    private void weigh(int slot, long heartbeat, Speaker speaker) {
        members.heartbeats.resume(slot, speaker.nowNanos());
        boolean ownVoice = members.sender.isDirect(slot, speaker.address());
        boolean ordinary = members.index.isOrdinary(slot);
        cameFromLiveMember |= ownVoice && ordinary;
        if (!ordinary) {
            hearAsStranger(members.index.at(slot), ownVoice, speaker.level());
        }
        if (!ownVoice && !isHearsayHeard(slot, ordinary, heartbeat, speaker.level())) {
            return;
        }
        double phi = members.detector.phi(slot, speaker.listenedNanos());
        HeartbeatValidator.Verdict verdict =
                members.heartbeats.observe(slot, heartbeat, ownVoice, phi, speaker.nowNanos());
        switch (verdict) {
            case OLD, FIRST, DISOWNED, OUTVOTED -> {}
            case HELD -> held(members.index.at(slot), heartbeat);
            case RISE, ADOPTED_JUMP, REFUTED -> rose(slot, ordinary, speaker);
        }
    }

    private boolean isHearsayHeard(int slot, boolean ordinary, long heartbeat, SourceTrust.Level level) {
        if (members.heartbeats.isBelieved(slot, heartbeat)) {
            return false; // the common case: the heartbeat is already known
        }
        if (ordinary) {
            return level != SourceTrust.Level.STRANGER;
        }
        Member member = members.index.at(slot);
        if (level == SourceTrust.Level.STRANGER && !member.isStranger()) {
            return false;
        }
        // As for members that were removed after the grace period, only a greater heartbeat counts.
        return !member.isUnlisted() || Long.compareUnsigned(heartbeat, members.heartbeats.believed(slot)) > 0;
    }

    private void hearAsStranger(Member member, boolean ownVoice, SourceTrust.Level level) {
        if (!member.isStranger()) {
            return;
        }
        if (level == SourceTrust.Level.VOUCHES) {
            members.prove(member);
        } else if (ownVoice && member.origin() == Member.Origin.RISEN) {
            members.selfAnnounced(member);
        }
    }

    private void rose(int slot, boolean ordinary, Speaker speaker) {
        HeartbeatArrivals.heard(members, slot, speaker.listenedNanos());
        if (!ordinary) {
            Member member = members.index.at(slot);
            lapseOldGoodbye(member, speaker.nowNanos());
            if (member.isGone() && (isOld(member.goneSinceNanos(), speaker.nowNanos()) || isVoiceOf(member, speaker))) {
                members.cameBack(member, speaker.listenedNanos(), speaker.nowNanos());
            }
            if (members.sender.isDirect(slot, speaker.address())) {
                members.spoke(member);
            }
            members.greet(member, speaker.listenedNanos(), speaker.nowNanos());
        }
    }

    /** Returns whether a member whose process was reported as ended is the sender of the digest. */
    private boolean isVoiceOf(Member gone, Speaker speaker) {
        Digest digest = speaker.digest();
        for (int i = 0; i < digest.size(); i++) {
            if (members.sender.rulesOut(digest.identity(i), gone)) {
                return false;
            }
        }
        ResolvedDigest reading = speaker.reading();
        for (int i = 0; reading != null && i < reading.heard(); i++) {
            if (members.sender.rulesOut(reading.identity(i), gone)) {
                return false;
            }
        }
        return (reading == null || reading.includesSender())
                && gone.identity().gossipAddress().equals(speaker.address());
    }

    private void lapseOldGoodbye(Member member, long nowNanos) {
        if (member.isLeaving() && isOld(member.leavingSinceNanos(), nowNanos)) {
            members.lapseGoodbye(member);
        }
    }

    /** Returns whether a reported end is so long ago that a rising heartbeat disproves it. */
    private boolean isOld(long endNanos, long nowNanos) {
        long intervalNanos = members.config().gossipInterval().toNanos();
        return nowNanos - endNanos > Math.max(10_000_000_000L, 10 * intervalNanos);
    }

    private void held(Member member, long heartbeat) {
        if (counters.heartbeatJumps++ == 0) {
            effects.notice(
                    Effect.Notice.Kind.IMPLAUSIBLE_CLAIM,
                    "heartbeat of " + member.identity() + " was claimed to be " + Long.toUnsignedString(heartbeat)
                            + ", believed is " + Long.toUnsignedString(members.heartbeats.believed(member.slot()))
                            + "; further jumps are only counted");
        }
    }
}
