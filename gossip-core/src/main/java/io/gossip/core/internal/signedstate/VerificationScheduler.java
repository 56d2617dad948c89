/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.signedstate;

import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Schedules the verification of copies, if signatures are required. A copy that ends with a signature is verified
 * immediately, and any other in the next round. Neither the parts of a long transfer nor a stream of forgeries
 * therefore cost one verification each.
 */
public final class VerificationScheduler {
    /** One datagram can bring a joining member hundreds of signatures, and they must not block the thread. */
    private static final int MOST_PER_STEP = 8;

    private static final long BREATH_NANOS = 1_000_000;

    /**
     * A shorter failure is not reported, because parts may still be in transit or may have come from peers at different
     * versions.
     */
    private static final int ROUNDS_OF_PATIENCE = 10;

    private final MemberRegistry members;
    private final EffectBuffer effects;
    private final Map<NodeIdentity, MemberStateVerifier> beliefs = new LinkedHashMap<>();
    private final Set<MemberStateVerifier> due = new LinkedHashSet<>();

    public VerificationScheduler(MemberRegistry members, EffectBuffer effects) {
        this.members = members;
        this.effects = effects;
        if (members.config().signatures().areRequired()) {
            effects.filter(this::passes);
        }
    }

    /** Filters events, so that observers never see changes of an unverified copy. */
    private boolean passes(ClusterEvent event) {
        Member member = members.find(event.identity());
        if (member == null) {
            due.remove(beliefs.remove(event.identity()));
            return true; // the local node, or a removed member
        }
        MemberStateVerifier belief = beliefs.compute(
                member.identity(),
                (same, known) -> known != null && known.member.equals(member)
                        ? known
                        : new MemberStateVerifier(member, effects));
        belief.isStale = true;
        if (!belief.failed && endsWithSignature(member.node)) {
            due.add(belief);
        }
        return !(event instanceof ClusterEvent.KeysChanged);
    }

    private boolean endsWithSignature(NodeState copy) {
        VersionedValue signature = copy.get(members.config().signatures().form().key());
        return signature != null && signature.version() == copy.maxVersion();
    }

    public void roundBegins(long nowNanos) {
        beliefs.values().removeIf(this::isForgotten);
        for (MemberStateVerifier belief : beliefs.values()) {
            belief.collectExpired(members.config().tombstoneGrace().toNanos(), nowNanos);
            belief.failed = false;
            belief.doubtedRounds = belief.doubt == null ? 0 : belief.doubtedRounds + 1;
            tellOfDoubt(belief);
            if (belief.isStale) {
                due.add(belief);
            }
        }
    }

    private void tellOfDoubt(MemberStateVerifier belief) {
        Member member = belief.member;
        String lasting = belief.doubtedRounds >= ROUNDS_OF_PATIENCE && member.isLive() ? belief.doubt : null;
        if (lasting != null && !lasting.equals(member.verificationFailure())) {
            effects.notice(
                    Effect.Notice.Kind.NOT_BELIEVED,
                    "the state of " + member.identity() + " is not believed: " + lasting);
        }
        member.reportVerificationFailure(lasting);
    }

    /** Hides the keys of a member whose copy was evicted. */
    public void evicted(Member member, long nowNanos) {
        MemberStateVerifier belief = beliefs.get(member.identity());
        if (belief != null && belief.member.equals(member)) {
            belief.evicted(nowNanos);
        }
    }

    public void reconfigured(long nowNanos) {
        for (MemberStateVerifier belief : beliefs.values()) {
            belief.rulesChanged(members.config().signatures(), nowNanos);
            due.add(belief);
        }
    }

    public void stepEnds(long nowNanos) {
        for (int i = 0; i < MOST_PER_STEP && !due.isEmpty(); i++) {
            MemberStateVerifier belief = due.iterator().next();
            if (!isForgotten(belief)) {
                belief.judge(members.config(), nowNanos);
                members.noticeKeys(belief.member, nowNanos);
            }
            due.remove(belief);
        }
        if (!due.isEmpty()) {
            effects.wakeWithin(BREATH_NANOS);
        }
    }

    private boolean isForgotten(MemberStateVerifier belief) {
        return !belief.member.equals(members.find(belief.member.identity()));
    }
}
