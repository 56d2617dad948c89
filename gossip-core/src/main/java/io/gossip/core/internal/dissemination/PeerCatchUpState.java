/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The catch-up from one peer: the versions that it has and this node lacks, and the timing of the request in flight.
 */
final class PeerCatchUpState {
    private static final int MAX_RETRIES = 8;
    private static final long NO_SAMPLE = -1;

    /** A member's max version in the peer's digest, and in this node's last request. Both are unsigned. */
    private static final class Wanted {
        long shown;
        long requested;
    }

    private final MemberLifecycleRegistry members;
    private final ProtocolVersion version;
    private final RoundTripEstimator roundTrip;

    /** Bounded by the member list. */
    private final Map<TrackedMember, Wanted> wanted = new LinkedHashMap<>();

    private boolean hasAdvanced;
    private boolean isTruncated;
    private boolean hasFollowedUp;
    private boolean hasLoss;

    private long requestedNanos;
    private long requestedRound;
    private long progressAtRequest;
    private int retries;
    private boolean isTimed;
    private long deadlineNanos;

    /** The time from the first request to the last response, if that request was repeated. */
    private long ambiguousSampleNanos = NO_SAMPLE;

    PeerCatchUpState(MemberLifecycleRegistry members, ProtocolVersion version, long handshakeNanos) {
        this.members = members;
        this.version = version;
        this.roundTrip = new RoundTripEstimator(handshakeNanos);
    }

    ProtocolVersion version() {
        return version;
    }

    /** Adds the versions that the peer's digest shows beyond the local ones. */
    void want(Digest digest) {
        for (int i = 0; i < digest.size(); i++) {
            TrackedMember member = members.find(digest.identity(i));
            if (member != null && lacks(member, digest.maxVersion(i))) {
                wanted.computeIfAbsent(member, PeerCatchUpState::newWanted).shown = digest.maxVersion(i);
            }
        }
    }

    private static Wanted newWanted(TrackedMember member) {
        Wanted wanted = new Wanted();
        wanted.requested = member.node.maxVersion();
        return wanted;
    }

    /** Drops what has arrived by now, from any peer, and returns the members whose copies are still behind. */
    Collection<TrackedMember> remaining() {
        wanted.entrySet()
                .removeIf(entry -> !lacks(entry.getKey(), entry.getValue().shown)
                        || !entry.getKey().equals(members.find(entry.getKey().identity())));
        return wanted.keySet();
    }

    private boolean lacks(TrackedMember member, long maxVersion) {
        boolean isRelayed = !member.isRetired()
                && !member.isEvicted()
                && !member.identity()
                        .gossipAddress()
                        .equals(members.self.identity().gossipAddress());
        return isRelayed && Long.compareUnsigned(maxVersion, member.node.maxVersion()) > 0;
    }

    /**
     * Records a delta from the peer, and returns whether the next request is due. That requires both progress and the
     * response to the last request. If the response of an overlapping handshake were enough, two chains of requests
     * would fetch everything twice.
     */
    boolean received(Delta delta, boolean hadNewEntries, long nowNanos) {
        boolean isAnswer = false;
        boolean isWanted = false;
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            Wanted versions = wanted.get(members.find(nodeDelta.identity()));
            long from = nodeDelta.fromVersionExcluded();
            boolean isReset = from == 0 && nodeDelta.lastGcVersion() != 0 && hadNewEntries;
            isWanted |= versions != null;
            isAnswer |= versions != null && (from == versions.requested || isReset);
        }
        hasAdvanced |= isWanted && hadNewEntries;
        if (isAnswer && hasAdvanced) {
            answered(nowNanos);
            return true;
        }
        if (isWanted && !hadNewEntries) {
            answeredAgain(nowNanos);
        }
        return false;
    }

    /** Records whether a response ended in the middle of a member's data. */
    void noteTruncation(Delta delta) {
        isTruncated = false;
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            TrackedMember member = members.find(nodeDelta.identity());
            Wanted versions = wanted.get(member);
            isTruncated |=
                    member != null && versions != null && lacks(member, versions.shown) && member.node.isComplete();
        }
    }

    /**
     * Returns whether a missing response means loss. A peer lists versions of dead members that it does not send, and a
     * copy at the state limit accepts none.
     */
    boolean expectsAnswer() {
        if (isTruncated) {
            return true;
        }
        for (TrackedMember member : wanted.keySet()) {
            if (member.isLive() && member.node.isComplete()) {
                return true;
            }
        }
        return false;
    }

    /** Records a first request. {@code progress} counts the useful responses of all transfers so far. */
    void requested(long nowNanos, long round, long progress, boolean timed) {
        requestedNanos = nowNanos;
        requestedRound = round;
        progressAtRequest = progress;
        retries = 0;
        isTimed = timed;
        hasAdvanced = false;
        noteRequestedVersions();
        restartTimer(nowNanos);
    }

    void followedUp() {
        hasFollowedUp = true;
    }

    void retried(long nowNanos) {
        hasLoss = true;
        retries++;
        noteRequestedVersions();
        restartTimer(nowNanos);
    }

    private void noteRequestedVersions() {
        wanted.forEach((member, versions) -> versions.requested = member.node.maxVersion());
    }

    /** Measures the round trip, unless it is unknown which of several requests was answered (Karn's rule). */
    private void answered(long nowNanos) {
        ambiguousSampleNanos = retries == 0 ? NO_SAMPLE : nowNanos - requestedNanos;
        if (retries == 0) {
            roundTrip.add(nowNanos - requestedNanos);
        }
    }

    /** Records a response with nothing new. After a retry, it shows that the first request was only slow. */
    private void answeredAgain(long nowNanos) {
        if (ambiguousSampleNanos != NO_SAMPLE) {
            roundTrip.add(ambiguousSampleNanos);
            ambiguousSampleNanos = NO_SAMPLE;
            restartTimer(nowNanos);
        }
    }

    /** Stops the retries. A late response still continues the transfer. */
    void stopTimer() {
        isTimed = false;
    }

    private void restartTimer(long nowNanos) {
        deadlineNanos = nowNanos + timeoutNanos();
    }

    private long timeoutNanos() {
        return roundTrip.timeoutNanos() << retries;
    }

    boolean mayRetry() {
        return retries < MAX_RETRIES
                && timeoutNanos() <= members.config().gossipInterval().toNanos();
    }

    boolean isOvertaken(long progress) {
        return progress != progressAtRequest;
    }

    boolean isAbandoned(long round) {
        return !isTimed && round - requestedRound > 1;
    }

    boolean isTimed() {
        return isTimed;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    boolean isRetrying() {
        return retries > 0;
    }

    boolean hasFollowedUp() {
        return hasFollowedUp;
    }

    boolean hasLoss() {
        return hasLoss;
    }
}
