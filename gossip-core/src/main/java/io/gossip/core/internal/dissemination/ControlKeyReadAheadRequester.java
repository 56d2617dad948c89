/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.SolicitedResponseFilter;
import io.gossip.core.internal.membership.TrackedMember;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Requests the versions that are queued behind data for which this node has no capacity.
 *
 * <p>An ordinary digest shows what is stored, so every response contains the same rejected data, which also displaces
 * other members from that response. A read-ahead request is a SYN-ACK whose digest shows the scanned versions instead.
 * Every implementation responds with an ACK that continues from there.
 *
 * <p>An owner treats a digest as a confirmation of its writes. The delta of the request is therefore a receipt with the
 * stored version, which the owner reads after the digest and before it completes any wait. An owner that announces that
 * it does not use receipts is sent no request.
 */
public final class ControlKeyReadAheadRequester {
    /** Bounds the requests that immediately follow a response, as catch-up does. */
    private static final int MAX_FOLLOW_UPS_PER_ROUND = 64;

    private final MemberLifecycleRegistry members;
    private final StateSizeLimiter bounds;
    private final OutgoingMessageEncoder outgoing;
    private final ProtocolVersionNegotiator versions;
    private final SolicitedResponseFilter solicited;
    private final EffectBuffer effects;
    private final RandomGenerator random;

    /** The members whose copies were incomplete at the last check. It is bounded by the member list. */
    private final Set<TrackedMember> incomplete = new LinkedHashSet<>();

    private final Set<GossipAddress> unanswered = new HashSet<>();
    private int followUpsLeft;

    public ControlKeyReadAheadRequester(
            MemberLifecycleRegistry members,
            StateSizeLimiter bounds,
            OutgoingMessageEncoder outgoing,
            ProtocolVersionNegotiator versions,
            SolicitedResponseFilter solicited,
            EffectBuffer effects,
            RandomGenerator random) {
        this.members = members;
        this.bounds = bounds;
        this.outgoing = outgoing;
        this.versions = versions;
        this.solicited = solicited;
        this.effects = effects;
        this.random = random;
    }

    /** Sends a request to one random owner of an incomplete copy, and to one random live member. */
    public void roundBegins(long nowNanos) {
        unanswered.clear();
        if (incomplete.isEmpty()) {
            return;
        }
        incomplete.removeIf(member -> member.node.isComplete() || !member.equals(members.find(member.identity())));
        for (TrackedMember member : incomplete) {
            if (member.node.lacksControlKeys() && bounds.tryRescan(member)) {
                member.node.rescan();
            }
        }
        followUpsLeft = MAX_FOLLOW_UPS_PER_ROUND;
        if (!incomplete.isEmpty()) {
            askOneOf(incomplete.stream().filter(this::mayAsk).toList(), nowNanos);
            askOneOf(members.inOrder().stream().filter(this::mayAsk).toList(), nowNanos);
        }
    }

    /** Records that a delta has advanced the scanned version of an incomplete copy. */
    public void advanced(TrackedMember member) {
        incomplete.add(member);
    }

    /** Sends another request to a peer whose response has advanced a scanned version. */
    public void followUp(GossipAddress source, long nowNanos) {
        if (unanswered.remove(source) && followUpsLeft > 0) {
            followUpsLeft--;
            askOneOf(
                    members.inOrder().stream()
                            .filter(member -> member.identity().gossipAddress().equals(source) && mayAsk(member))
                            .toList(),
                    nowNanos);
        }
    }

    private boolean mayAsk(TrackedMember peer) {
        GossipAddress address = peer.identity().gossipAddress();
        boolean ignoresReceipts = peer.node.value(ReservedKeys.CAN).isPresent()
                && !peer.capabilities().supportsReceipts();
        return peer.isLive()
                && !peer.isUnverified()
                && members.isPeerAddress(address)
                && !unanswered.contains(address)
                && (peer.node.isComplete() || !ignoresReceipts);
    }

    private void askOneOf(List<TrackedMember> peers, long nowNanos) {
        if (peers.isEmpty()) {
            return;
        }
        TrackedMember peer = peers.get(random.nextInt(peers.size()));
        GossipAddress target = peer.identity().gossipAddress();
        byte[] request = outgoing.readAhead(versions.towards(target), peer);
        if (request != null) {
            unanswered.add(target);
            solicited.asked(target, nowNanos);
            effects.send(new Effect.Send(request, target, Effect.Purpose.LIVE, DatagramType.SYN_ACK));
        }
    }
}
