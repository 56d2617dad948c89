/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.admission.DeadNodeMemory;
import io.gossip.core.internal.detection.Hearing;
import io.gossip.core.internal.detection.PhiAccrualDetector;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.internal.table.SeedReplies;
import io.gossip.core.state.ClusterState;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The members that this node knows, including itself, and their lifecycle transitions. Every transition that an
 * observer can see emits its event here, and only here.
 */
public final class MemberLifecycleRegistry {
    private static final int HEARTBEATS_TO_VERIFY = 2;

    public final ClusterState cluster;
    public final NodeState self;
    public final SourceAddressTrustTracker trust = new SourceAddressTrustTracker(this::config);
    final UnverifiedMemberSet unverified;
    public final DeadNodeMemory deadNodes;
    public final MemberIndex index;
    public final PhiAccrualDetector detector;
    public final ValidatedHeartbeatTable heartbeats;
    public final NonLiveMemberKeyEvictor evicted = new NonLiveMemberKeyEvictor(this);
    public final DepartedMembers departed = new DepartedMembers(this);
    public final KeyTransfers transfers = new KeyTransfers(this);
    public final SeedReplies seedReplies = new SeedReplies();
    public final AgeReports ages = new AgeReports(this);
    public final RevivalProbes revivalProbes = new RevivalProbes(this);
    public final DigestSenderIdentifier sender;

    private Hearing hearing;

    private GossipConfig config;
    private final EffectBuffer effects;
    final SameNodeIdFinder nodeIds;
    private final UnverifiedMemberRelayLimiter relayLimiter = new UnverifiedMemberRelayLimiter(this::config);
    private long digestVersion;
    private long livenessVersion;
    private long listingVersion;
    private long revivals;

    public MemberLifecycleRegistry(GossipConfig config, EffectBuffer effects) {
        this.config = config;
        this.effects = effects;
        this.cluster =
                config.sharedInstances() == null ? new ClusterState() : new ClusterState(config.sharedInstances());
        this.self = cluster.create(config.self());
        this.index = new MemberIndex(cluster);
        this.nodeIds = new SameNodeIdFinder(cluster, index);
        this.detector = new PhiAccrualDetector(config.detector());
        this.heartbeats = new ValidatedHeartbeatTable(cluster, config);
        this.unverified = new UnverifiedMemberSet(this::config);
        this.sender = new DigestSenderIdentifier(index, unverified);
        this.deadNodes = new DeadNodeMemory(config.deadNodeMemory());
        this.hearing =
                Hearing.of(config.detector().rule(), config.gossipInterval().toNanos(), config.fanout());
    }

    /** Returns the current configuration. */
    public GossipConfig config() {
        return config;
    }

    /** Applies a new configuration before it is first used, so that the change makes no live member look silent. */
    public void reconfigure(GossipConfig wanted, long nowNanos) {
        long oldNanos = config.gossipInterval().toNanos();
        long newNanos = wanted.gossipInterval().toNanos();
        DetectorSettings settings = wanted.detector();
        long clockShiftNanos = settings.rule() == config.detector().rule() ? 0 : replaceHearing(wanted, nowNanos);
        if (newNanos != oldNanos || wanted.fanout() != config.fanout()) {
            hearing.paceChanged(newNanos, wanted.fanout(), nowNanos);
        }
        detector.shiftClock(clockShiftNanos);
        detector.reconfigure(settings);
        heartbeats.reconfigure(wanted, inOrder(), nowNanos);
        if (newNanos > oldNanos) {
            detector.stretchIntervals((double) newNanos / oldNanos);
        }
        deadNodes.resize(wanted.deadNodeMemory());
        config = wanted;
        index.inOrder().forEach(this::applyAnnouncedInterval);
    }

    private long replaceHearing(GossipConfig wanted, long nowNanos) {
        long beforeNanos = hearing.listenedNanos(nowNanos);
        long intervalNanos = wanted.gossipInterval().toNanos();
        hearing = Hearing.of(wanted.detector().rule(), intervalNanos, wanted.fanout());
        hearing.paceChanged(intervalNanos, wanted.fanout(), nowNanos);
        return hearing.listenedNanos(nowNanos) - beforeNanos;
    }

    /** Returns the clock on which silence is measured. It is replaced when the detector mode changes. */
    public Hearing hearing() {
        return hearing;
    }

    public @Nullable TrackedMember find(NodeIdentity identity) {
        return index.find(identity);
    }

    /**
     * Returns all other members in identity order, including unlisted ones. The list is replaced when membership
     * changes.
     */
    public List<TrackedMember> inOrder() {
        return index.inOrder();
    }

    /**
     * Returns whether another member could be at an address: it is not the local one, and datagrams can be sent to it.
     */
    public boolean isPeerAddress(GossipAddress address) {
        return !address.equals(config.self().gossipAddress()) && !address.isWildcard() && address.port() != 0;
    }

    public boolean isFull() {
        return index.size() + 1 >= config.maxMembers();
    }

    /** Returns a number that increases whenever the set of members in the local digest changes. */
    public long digestVersion() {
        return digestVersion;
    }

    /**
     * Returns a number that increases whenever a member is added, removed, unlisted, relisted or archived, or its liveness
     * changes.
     */
    public long peersVersion() {
        return cluster.membershipVersion() + livenessVersion + listingVersion;
    }

    public TrackedMember admit(NodeIdentity identity, TrackedMember.Origin origin, long heartbeat, long nowNanos) {
        deadNodes.forget(identity);
        TrackedMember member = new TrackedMember(cluster.create(identity), origin, self.maxVersion(), nowNanos);
        if (config.signatures().areRequired()) {
            member.resetVerifiedState();
        }
        index.add(member);
        detector.begin(member.slot());
        heartbeats.start(member.slot(), heartbeat);
        if (member.isUnverified()) {
            unverified.add(member);
        }
        digestVersion += member.isInDigest() ? 1 : 0;
        effects.changed(new ClusterEvent.MemberJoined(member.identity()));
        nodeIds.warnOfDuplicate(member.identity(), effects);
        return member;
    }

    /** Marks a member as verified, because a trusted source listed it or its direct heartbeats made it live. */
    public void verify(TrackedMember member) {
        if (member.isUnverified()) {
            unverified.remove(member);
            member.markVerified();
            digestVersion++;
            if (member.wasEverLive()) {
                trust.becameKnown(addressOf(member));
            }
            if (member.isLive()) {
                trust.becameLive(addressOf(member));
            }
            index.update(member);
        }
    }

    /** Records that a member which only unverified senders had listed has sent a datagram from its own address. */
    public void selfAnnounced(TrackedMember member) {
        member.markSelfAnnounced();
        if (member.isLive()) {
            verify(member);
        }
    }

    public void becomeLive(TrackedMember member, long nowNanos) {
        evicted.release(member);
        if (member.isUnlisted()) {
            relist(member);
        }
        boolean first = !member.wasEverLive();
        member.markLive();
        ages.memberBecameLive();
        livenessVersion++;
        setScheduledForDeletion(member, false);
        setArchived(member, false);
        revivals += first ? 0 : 1;

        if (member.origin() == TrackedMember.Origin.SELF_ANNOUNCED
                && (!startsQuickly() || member.directHeartbeats() >= HEARTBEATS_TO_VERIFY)) {
            verify(member);
        } else if (member.origin() == TrackedMember.Origin.VERIFIED) {
            if (first) {
                trust.becameKnown(addressOf(member));
            }
            trust.becameLive(addressOf(member));
        } else if (!member.isRelayable() && relayLimiter.tryTakePermit(nowNanos)) {
            member.allowRelaying();
            digestVersion++;
        }
        index.update(member);
        effects.changed(new ClusterEvent.MemberAlive(member.identity()));
    }

    /** Returns whether a later generation is live at a member's address. */
    boolean hasLostAddress(TrackedMember member) {
        NodeIdentity identity = member.identity();
        return trust.isLiveMember(identity.gossipAddress())
                && inOrder().stream()
                        .anyMatch(other ->
                                other.isLive() && IdentitySuccessionRule.hasTakenAddress(other.identity(), identity));
    }

    /**
     * Returns whether this node has taken a member's address. Peers still relay that member's last heartbeats, but do not send
     * its keys to its own address, so this node would never learn of its leave. The mode that imitates chitchat does not check that.
     */
    boolean isOwnPredecessor(TrackedMember member) {
        GossipAddress own = self.identity().gossipAddress();
        return IdentitySuccessionRule.hasTakenAddress(self.identity(), member.identity())
                && !own.isWildcard()
                && own.port() != 0
                && config.detector().rule() != DetectorRule.REFERENCE;
    }

    /** With quick start, makes a member live as soon as its heartbeat arrives. Otherwise the next round decides. */
    public void tryBecomeLive(TrackedMember member, long listenedNanos, long nowNanos) {
        if (!startsQuickly()
                || member.isLive()
                || member.isLeaving()
                || member.isGone()
                || member.doubt != null
                || !detector.isLive(member.slot(), listenedNanos)) {
            return;
        }
        List<TrackedMember> others = nodeIds.of(member.identity());
        boolean isReplaced = IdentitySuccessionRule.hasTakenNodeId(self.identity(), member.identity())
                || isOwnPredecessor(member)
                || others.stream()
                        .anyMatch(other -> other.isLive()
                                && other.maySucceed()
                                && IdentitySuccessionRule.hasTakenNodeId(other.identity(), member.identity()));
        if (isReplaced) {
            return;
        }
        for (TrackedMember other : others) {
            if (other.isLive()
                    && member.maySucceed()
                    && IdentitySuccessionRule.hasTakenNodeId(member.identity(), other.identity())) {
                other.retire();
                becomeDead(other, nowNanos);
            }
        }
        becomeLive(member, nowNanos);
    }

    /**
     * Records an increase of an unverified member's direct heartbeat. With quick start, one increase makes the member
     * live. Anyone can forge that with two datagrams, so the limits for unverified members apply until the second.
     */
    public void directHeartbeatRose(TrackedMember member) {
        if (member.origin() != TrackedMember.Origin.SELF_ANNOUNCED) {
            return;
        }
        member.countDirectHeartbeat();
        if (member.directHeartbeats() >= HEARTBEATS_TO_VERIFY && member.isLive()) {
            verify(member);
        }
    }

    // The mode that imitates chitchat has no quick start.
    boolean startsQuickly() {
        return config.quickStart() && config.detector().rule() != DetectorRule.REFERENCE;
    }

    /** Returns how often a member that had been live before became live again. */
    public long revivals() {
        return revivals;
    }

    public void becomeDead(TrackedMember member, long nowNanos) {
        ceaseLive(member, MemberState.DEAD, nowNanos);
        double phi = detector.phi(member.slot(), hearing.listenedNanos(nowNanos));
        effects.changed(new ClusterEvent.MemberDead(
                member.identity(), Double.isNaN(phi) ? OptionalDouble.empty() : OptionalDouble.of(phi)));
    }

    /** Declares a member dead because its process is known to have ended. Heartbeats that still arrive are stale. */
    public void processGone(NodeIdentity identity, long nowNanos) {
        TrackedMember member = find(identity);
        if (member == null || member.isLeaving()) {
            return;
        }
        member.markGone(nowNanos);
        if (member.isLive()) {
            ceaseLive(member, MemberState.DEAD, nowNanos);
            effects.changed(new ClusterEvent.MemberDead(identity));
        }
    }

    /**
     * Declares a live member dead until its heartbeat rises. Its samples stay, so that the detector is as quick as before if that
     * heartbeat was an old one that was still being relayed.
     */
    public void unreachable(NodeIdentity identity, long nowNanos) {
        TrackedMember member = find(identity);
        if (member != null && member.isLive()) {
            member.markUnreachable();
            ceaseLive(member, MemberState.DEAD, nowNanos);
            effects.changed(new ClusterEvent.MemberDead(identity));
        }
    }

    /** Records that a member whose process was reported as ended is running. */
    public void processReturned(TrackedMember member, long listenedNanos, long nowNanos) {
        member.markReturned();
        boolean beats = detector.isLive(member.slot(), listenedNanos);
        if (beats && member.doubt == null && !member.isLive() && !member.isLeaving() && !member.isRetired()) {
            becomeLive(member, nowNanos);
        }
    }

    /** Applies the announced interval and the graceful leave after a member's keys have changed. */
    public void keysChanged(TrackedMember member, long nowNanos) {
        if (!member.isEvicted()) { // a member that has left stays left without its keys
            ages.keysChanged();
            applyAnnouncedInterval(member);
            applyLeave(member, nowNanos);
            if (!member.isLite() && member.shown().value(ReservedKeys.LITE).isPresent()) {
                member.markLite();
                index.update(member);
            }
        }
    }

    private void applyLeave(TrackedMember member, long nowNanos) {
        VersionedValue state = member.shown().get(ReservedKeys.STATE);
        if (state == null || state.isDeleted() || !state.value().equals(ReservedKeys.LEAVING)) {
            if (member.isLeaving()) {
                cancelLeave(member);
            }
        } else {
            applyLeave(member, state.version(), nowNanos);
        }
    }

    /** Records that a member announced its graceful leave at a version, unsigned. */
    public void applyLeave(TrackedMember member, long version, long nowNanos) {
        if (member.startLeaving(version, nowNanos)) {
            becomeLeft(member, nowNanos);
        }
    }

    private void becomeLeft(TrackedMember member, long nowNanos) {

        boolean wasLeft = member.state() == MemberState.LEFT;
        ceaseLive(member, MemberState.LEFT, nowNanos);
        if (!member.isUnlisted() && !wasLeft) {
            effects.changed(new ClusterEvent.MemberLeft(member.identity()));
        }
    }

    /** Disregards a graceful leave. The member counts as dead until it becomes live. */
    public void cancelLeave(TrackedMember member) {
        member.cancelLeave();
        index.update(member);
        if (!member.isUnlisted()) {
            effects.changed(new ClusterEvent.MemberDead(member.identity()));
        }
    }

    private void ceaseLive(TrackedMember member, MemberState state, long nowNanos) {
        if (member.isLive()) {

            livenessVersion++;
            if (member.origin() == TrackedMember.Origin.VERIFIED) {
                trust.ceasedLive(addressOf(member));
            }
        }
        member.markNotLive(state, nowNanos);
        index.update(member);
    }

    /** Hides a dead member from readers. Its digest entry stays until it is scheduled for deletion. */
    public void unlist(TrackedMember member) {
        member.unlist();
        // A retired member would otherwise become live when its successor ends, without any new heartbeat.
        detector.forgetIntervals(member.slot());
        index.update(member);
        listingVersion++;
        effects.changed(new ClusterEvent.MemberRemoved(member.identity()));
    }

    private void relist(TrackedMember member) {
        member.relist();
        listingVersion++;
        effects.changed(new ClusterEvent.MemberJoined(member.identity()));
        NodeSnapshot now = member.shown().snapshot();
        List<KeyChange> all = now.entries().stream().map(KeyChange::of).toList();
        effects.show(new ClusterEvent.KeysChanged(member.identity(), true, now.maxVersion(), now.lastGcVersion(), all));
    }

    /** Removes a member, and remembers only its identity and last heartbeat, plus a margin. */
    void remove(TrackedMember member, long margin) {
        long heartbeat = heartbeats.accepted(member.slot());
        forget(member);
        boolean overflows = Long.compareUnsigned(heartbeat + margin, heartbeat) < 0;
        deadNodes.remember(member.identity(), overflows ? heartbeat : heartbeat + margin);
    }

    /**
     * Removes an unverified member without remembering it, so that a flood of them cannot displace real removed
     * members.
     */
    void evict(TrackedMember member) {
        forget(member);
    }

    private void forget(TrackedMember member) {
        NodeIdentity identity = member.identity();
        if (member.isLive()) {
            throw new IllegalStateException("internal error: the engine tried to remove the live member " + identity
                    + ". Please report this bug");
        }
        evicted.release(member);
        transfers.forget(identity);
        index.remove(member);
        cluster.remove(identity);
        unverified.remove(member);
        if (member.wasEverLive() && member.origin() == TrackedMember.Origin.VERIFIED) {
            trust.forgotten(addressOf(member));
        }
        digestVersion += member.isInDigest() ? 1 : 0;
        if (!member.isUnlisted()) {
            effects.changed(new ClusterEvent.MemberRemoved(identity));
        }
    }

    void setScheduledForDeletion(TrackedMember member, boolean scheduled) {
        if (member.isScheduledForDeletion() != scheduled) {
            if (scheduled) {
                member.scheduleForDeletion();
            } else {
                member.cancelDeletion();
            }
            index.update(member);
            digestVersion++;
        }
    }

    void setArchived(TrackedMember member, boolean archived) {
        boolean changes = member.isArchived() != archived;
        member.setArchived(archived);
        if (changes) {
            index.update(member);
            digestVersion++;
            listingVersion++;
        }
    }

    /** Retires a member because it has a live successor, or reinstates it. The caller then evaluates its liveness. */
    void setRetired(TrackedMember member, boolean retired) {
        boolean changes = member.isRetired() != retired;
        if (retired) {
            member.retire();
        } else {
            member.reinstate();
        }
        if (changes) {
            index.update(member);
        }
    }

    /**
     * Passes a member's announced gossip interval to the detector. A node with fewer rounds than the member hears of it no
     * more often than its own interval, and with as many rounds slightly more often.
     */
    private void applyAnnouncedInterval(TrackedMember member) {
        boolean isUsed = config.detector().rule() != DetectorRule.REFERENCE;
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(member.capabilities().intervalMillis());
        long expectedNanos = Math.max(intervalNanos, config.gossipInterval().toNanos()) / 10 * 7;
        detector.expect(member.slot(), isUsed && intervalNanos > 0 ? expectedNanos : Long.MAX_VALUE);
        // With the default threshold, that is time for a pause of three rounds, the gap before it, and a margin.
        long minMeanNanos = Math.min(intervalNanos, config.gossipInterval().toNanos()) / 10 * 6;
        detector.limitMean(member.slot(), isUsed ? minMeanNanos : 0);
    }

    private static GossipAddress addressOf(TrackedMember member) {
        return member.identity().gossipAddress();
    }
}
