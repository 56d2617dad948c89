/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.SolicitedResponseFilter;
import io.gossip.core.internal.membership.SourceAddressTrustTracker;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Fetches the versions that a peer has and this node lacks, with back-to-back requests. The time that a joining member
 * needs then depends on the amount of state and not on the gossip interval. An {@linkplain GossipConfig#adaptive
 * adaptive} engine also repeats unanswered requests.
 *
 * <p>Only the side that lacks data drives a transfer, because everything would otherwise be sent twice. The other side
 * adapts the size of its responses, and learns of a loss from the repeated request.
 *
 * <p>Catch-up cannot be used to amplify traffic. A transfer starts only when a verified peer responds to a SYN of this
 * node. Each further request needs a response with new entries or is charged to the {@link CatchUpRetryBudget}, and all share
 * a limit per round.
 */
public final class CatchUpDriver {
    /**
     * The limit in datagrams of the largest size: about 4 MB, or 40,000 small entries. Smaller datagrams count for
     * less.
     */
    private static final int DATAGRAMS_PER_ROUND = 64;

    private static final int MAX_TRANSFERS = 64;
    private static final int MAX_UNANSWERED = 128;

    /**
     * A SYN-ACK or ACK whose delta has been applied.
     *
     * @param bytes the length of the datagram
     * @param hadNewEntries whether any of its entries were new
     */
    public record Response(
            GossipAddress source, ProtocolVersion version, Delta delta, int bytes, boolean hadNewEntries) {}

    private final MemberLifecycleRegistry members;
    private final OutgoingMessageEncoder outgoing;
    private final EffectBuffer effects;
    private final SolicitedResponseFilter solicited;
    private final CatchUpRetryBudget retries = new CatchUpRetryBudget();

    /** The time of the last SYN to each address that has not responded to it. */
    private final SequencedMap<GossipAddress, Long> unanswered = new LinkedHashMap<>();

    private final Map<GossipAddress, PeerCatchUpState> transfers = new LinkedHashMap<>();
    private int bytesLeft;
    private long round;

    /** The number of responses that have advanced a transfer. */
    private long progress;

    public CatchUpDriver(
            MemberLifecycleRegistry members,
            OutgoingMessageEncoder outgoing,
            EffectBuffer effects,
            SolicitedResponseFilter solicited) {
        this.members = members;
        this.outgoing = outgoing;
        this.effects = effects;
        this.solicited = solicited;
    }

    public void roundBegins() {
        round++;
        int maxBytes = members.config().maxDatagramBytes();
        bytesLeft = DATAGRAMS_PER_ROUND * (GossipWireFormat.MAX_DATAGRAM_BYTES / maxBytes) * maxBytes;
        retries.roundBegins();
        if (!transfers.isEmpty()) {
            transfers.values().removeIf(transfer -> transfer.isAbandoned(round));
        }
    }

    /** Records a SYN that this node sent. */
    public void asked(GossipAddress target) {
        unanswered.remove(target); // moves it to the end of the insertion order
        unanswered.put(target, effects.nowNanos());
        if (unanswered.size() > MAX_UNANSWERED) {
            unanswered.pollFirstEntry();
        }
    }

    /**
     * Handles a SYN-ACK, and requests more data if its digest shows more.
     *
     * @param sentSynAck whether this node responded with a SYN-ACK, which already requests what it lacks
     */
    public void synAck(Response response, Digest digest, boolean sentSynAck, long nowNanos) {
        Long askedNanos = unanswered.remove(response.source());
        PeerCatchUpState running = transfers.get(response.source());
        if (running != null && (running.isTimed() || askedNanos == null)) {
            if (askedNanos != null) {
                running.want(digest);
            }
            proceed(running, response, nowNanos);
        } else if (askedNanos != null && (response.hadNewEntries() || sentSynAck) && isVerified(response.source())) {
            PeerCatchUpState transfer = new PeerCatchUpState(members, response.version(), nowNanos - askedNanos);
            transfer.want(digest);
            start(transfer, response, sentSynAck, nowNanos);
        }
    }

    /** Handles an ACK, and requests more data if it responds to a request and the transfer is not complete. */
    public void ack(Response response, long nowNanos) {
        PeerCatchUpState transfer = transfers.get(response.source());
        // Updates are pushed in ACKs too, but never in V2.
        if (transfer != null
                && response.version() == transfer.version()
                && (response.version() == ProtocolVersion.V2 || members.config().adaptive())) {
            proceed(transfer, response, nowNanos);
        }
    }

    /** Repeats the requests that have timed out, and schedules a wake-up for the others. */
    public void stepEnds(long nowNanos) {
        if (transfers.isEmpty()) {
            return;
        }
        for (Iterator<Map.Entry<GossipAddress, PeerCatchUpState>> all =
                        transfers.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<GossipAddress, PeerCatchUpState> entry = all.next();
            PeerCatchUpState transfer = entry.getValue();
            if (transfer.isTimed() && nowNanos - transfer.deadlineNanos() >= 0) {
                if (transfer.remaining().isEmpty()) {
                    all.remove();
                    continue;
                }
                retry(entry.getKey(), transfer, nowNanos);
            }
            if (transfer.isTimed()) {
                effects.wakeWithin(transfer.deadlineNanos() - nowNanos);
            }
        }
    }

    private void start(PeerCatchUpState transfer, Response response, boolean isRequested, long nowNanos) {
        transfers.remove(response.source());
        if (transfer.remaining().isEmpty() || transfers.size() >= MAX_TRANSFERS) {
            return;
        }
        transfers.put(response.source(), transfer);
        if (isRequested) {
            awaitAnswer(transfer, nowNanos);
        } else {
            followUp(transfer, response, nowNanos);
        }
    }

    private void proceed(PeerCatchUpState transfer, Response response, long nowNanos) {
        if (transfer.received(response.delta(), response.hadNewEntries(), nowNanos)) {
            if (transfer.isRetrying()) {
                retries.retriesSucceeded();
            }
            followUp(transfer, response, nowNanos);
        }
    }

    private void followUp(PeerCatchUpState transfer, Response response, long nowNanos) {
        GossipAddress peer = response.source();
        progress++;
        retries.earn(response.bytes());
        transfer.noteTruncation(response.delta());
        if (!mayAsk(peer)) {
            transfers.remove(peer);
        } else if (!transfer.remaining().isEmpty()) {
            send(request(peer, transfer, transfer.hasLoss()), response.bytes(), nowNanos);
            transfer.followedUp();
            awaitAnswer(transfer, nowNanos);
        } else {
            transfers.remove(peer);
            // ACKs have no digest, so they did not show what was written during the transfer.
            if (transfer.hasFollowedUp() && (transfer.version() == ProtocolVersion.V2 || transfer.hasLoss())) {
                send(syn(peer, transfer.version()), response.bytes(), nowNanos);
            }
        }
    }

    private void awaitAnswer(PeerCatchUpState transfer, long nowNanos) {
        transfer.requested(nowNanos, round, progress, members.config().adaptive() && transfer.expectsAnswer());
    }

    private void retry(GossipAddress peer, PeerCatchUpState transfer, long nowNanos) {
        // Several peers offer the same data. While one of them delivers, retrying the others would fetch it twice.
        if (transfer.isOvertaken(progress) || !transfer.expectsAnswer() || !mayAsk(peer)) {
            transfer.stopTimer();
            return;
        }
        if (transfer.mayRetry() && !retries.isEmpty()) {
            Effect.Send request = request(peer, transfer, true);
            if (retries.trySpend(request.datagram().length)) {
                send(request, 0, nowNanos);
                transfer.retried(nowNanos);
                return;
            }
        }
        if (transfer.isRetrying()) {
            retries.retriesFailed();
        }
        transfer.stopTimer();
    }

    private Effect.Send request(GossipAddress peer, PeerCatchUpState transfer, boolean hasLoss) {
        if (transfer.version() != ProtocolVersion.V2 && !hasLoss) {
            return syn(peer, transfer.version());
        }
        byte[] request = outgoing.deltaRequest(transfer.version(), transfer.remaining(), peer);
        return new Effect.Send(request, peer, Effect.Purpose.LIVE, DatagramType.SYN_ACK);
    }

    private Effect.Send syn(GossipAddress peer, ProtocolVersion version) {
        return new Effect.Send(outgoing.syn(version, peer), peer, Effect.Purpose.LIVE, DatagramType.SYN);
    }

    private void send(Effect.Send request, int answerBytes, long nowNanos) {
        int exchangeBytes = members.config().adaptive()
                ? Math.max(OutgoingMessageEncoder.UNFRAGMENTED_BYTES, Math.max(answerBytes, request.datagram().length))
                : Integer.MAX_VALUE;
        bytesLeft -= Math.min(exchangeBytes, members.config().maxDatagramBytes());
        if (request.type() == DatagramType.SYN) {
            asked(request.target());
        }
        solicited.asked(request.target(), nowNanos);
        effects.send(request);
    }

    private boolean mayAsk(GossipAddress peer) {
        return bytesLeft >= members.config().maxDatagramBytes() && isVerified(peer);
    }

    private boolean isVerified(GossipAddress peer) {
        return members.trust.of(peer) == SourceAddressTrustTracker.Level.TRUSTED;
    }
}
