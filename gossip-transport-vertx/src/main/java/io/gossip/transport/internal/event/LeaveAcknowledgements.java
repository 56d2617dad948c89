/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.message.Message;
import io.gossip.core.wire.Envelope;
import io.gossip.core.wire.IdentityTable;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.MessageType;
import io.gossip.core.wire.ProtocolVersion;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Who has yet to answer the goodbye of a node that leaves. Confined. */
public final class LeaveAcknowledgements {
    private static final int MOST_STREAM_BYTES = 1 << 20;

    private final NodeIdentity self;
    private final ActivePeers others;
    private final Set<GossipAddress> unanswered = new HashSet<>();

    public LeaveAcknowledgements(NodeIdentity self, ActivePeers others) {
        this.self = self;
        this.others = others;
    }

    public void sent(Effect.Send send) {
        if (send.purpose() == Effect.Purpose.FAREWELL) {
            unanswered.add(send.target());
        }
    }

    /**
     * A SYN-ACK counts that shows how far its sender knows us: if it does not know yet that we leave, the answer to it says so. In
     * version 2 not every one does: "nothing differs" may answer a question from before the goodbye.
     */
    public void received(byte[] datagram, GossipAddress source) {
        boolean isSynAck = datagram.length > 3 && datagram[3] == MessageType.SYN_ACK.code();
        if (isSynAck
                && unanswered.contains(source)
                && (datagram[2] != ProtocolVersion.V2.code() || namesUs(datagram))) {
            unanswered.remove(source);
        }
    }

    private boolean namesUs(byte[] datagram) {
        return new MessageCodec(MOST_STREAM_BYTES, new IdentityTable()).decode(datagram) instanceof Envelope envelope
                && envelope.message() instanceof Message.SynAck answer
                && IntStream.range(0, answer.digest().size())
                        .mapToObj(answer.digest()::identity)
                        .anyMatch(self::equals);
    }

    /** Who has left in the meantime, or has fallen silent before, is not worth waiting for. */
    public boolean isAnswered() {
        unanswered.retainAll(others.addresses());
        return unanswered.isEmpty();
    }
}
