/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.signedstate;

import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Schedules the verification of copies, if signatures are required. A copy that ends with a signature is verified
 * immediately, and any other in the next round. Neither the parts of a long transfer nor a stream of forgeries
 * therefore cost one verification each.
 */
public final class SignatureVerificationScheduler {
    /** One datagram can bring a joining member hundreds of signatures, and they must not block the thread. */
    private static final int MAX_PER_STEP = 8;

    private static final long YIELD_NANOS = 1_000_000;

    /**
     * A shorter failure is not reported, because parts may still be in transit or may have come from peers at different
     * versions.
     */
    private static final int ROUNDS_BEFORE_WARNING = 10;

    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final Map<NodeIdentity, MemberStateSignatureVerifier> verifiers = new LinkedHashMap<>();
    private final SequencedSet<MemberStateSignatureVerifier> due = new LinkedHashSet<>();

    public SignatureVerificationScheduler(MemberLifecycleRegistry members, EffectBuffer effects) {
        this.members = members;
        this.effects = effects;
        if (members.config().signatures().areRequired()) {
            effects.filter(this::passes);
        }
    }

    /** Filters events, so that observers never see changes of an unverified copy. */
    private boolean passes(ClusterEvent event) {
        TrackedMember member = members.find(event.identity());
        if (member == null) {
            due.remove(verifiers.remove(event.identity()));
            return true; // the local node, or a removed member
        }
        MemberStateSignatureVerifier verifier = verifiers.compute(
                member.identity(),
                (same, known) -> known != null && known.member.equals(member)
                        ? known
                        : new MemberStateSignatureVerifier(member, effects));
        verifier.isStale = true;
        if (!verifier.failed && endsWithSignature(member.node)) {
            due.add(verifier);
        }
        return !(event instanceof ClusterEvent.KeysChanged);
    }

    private boolean endsWithSignature(NodeState copy) {
        VersionedValue signature = copy.get(members.config().signatures().form().key());
        return signature != null && signature.version() == copy.maxVersion();
    }

    public void roundBegins(long nowNanos) {
        verifiers.values().removeIf(this::isForgotten);
        for (MemberStateSignatureVerifier verifier : verifiers.values()) {
            verifier.collectExpired(members.config().tombstoneGrace().toNanos(), nowNanos);
            verifier.failed = false;
            verifier.failedRounds = verifier.failure == null ? 0 : verifier.failedRounds + 1;
            reportFailure(verifier);
            if (verifier.isStale) {
                due.add(verifier);
            }
        }
    }

    private void reportFailure(MemberStateSignatureVerifier verifier) {
        TrackedMember member = verifier.member;
        String lasting = verifier.failedRounds >= ROUNDS_BEFORE_WARNING && member.isLive() ? verifier.failure : null;
        if (lasting != null && !lasting.equals(member.verificationFailure())) {
            effects.notice(
                    Effect.Notice.Kind.NOT_BELIEVED,
                    "the state of " + member.identity() + " fails signature verification: " + lasting
                            + ". Check its identity-key, and this node's trusted-signer and signature-form");
        }
        member.reportVerificationFailure(lasting);
    }

    /** Hides the keys of a member whose copy was evicted. */
    public void evicted(TrackedMember member, long nowNanos) {
        MemberStateSignatureVerifier verifier = verifiers.get(member.identity());
        if (verifier != null && verifier.member.equals(member)) {
            verifier.evicted(nowNanos);
        }
    }

    public void reconfigured(long nowNanos) {
        for (MemberStateSignatureVerifier verifier : verifiers.values()) {
            verifier.rulesChanged(members.config().signatures(), nowNanos);
            due.add(verifier);
        }
    }

    public void stepEnds(long nowNanos) {
        for (int i = 0; i < MAX_PER_STEP && !due.isEmpty(); i++) {
            MemberStateSignatureVerifier verifier = due.getFirst();
            if (!isForgotten(verifier)) {
                verifier.verify(members.config(), nowNanos);
                members.keysChanged(verifier.member, nowNanos);
            }
            due.remove(verifier);
        }
        if (!due.isEmpty()) {
            effects.wakeWithin(YIELD_NANOS);
        }
    }

    private boolean isForgotten(MemberStateSignatureVerifier verifier) {
        return !verifier.member.equals(members.find(verifier.member.identity()));
    }
}
