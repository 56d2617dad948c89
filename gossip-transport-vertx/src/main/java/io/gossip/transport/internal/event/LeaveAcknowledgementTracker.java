/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.message.Message;
import io.gossip.core.wire.Envelope;
import io.gossip.core.wire.IdentityTable;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.MessageType;
import io.gossip.core.wire.ProtocolVersion;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Tracks which members have not yet acknowledged this node's graceful leave. Confined to the node's context. */
public final class LeaveAcknowledgementTracker {
    private static final int MAX_STREAM_BYTES = 1 << 20;

    private final MemberTable members;
    private final Set<GossipAddress> pending = new HashSet<>();

    public LeaveAcknowledgementTracker(MemberTable members) {
        this.members = members;
    }

    public void sent(Effect.Send send) {
        if (send.purpose() == Effect.Purpose.FAREWELL) {
            pending.add(send.target());
        }
    }

    /**
     * Counts a SYN-ACK as an acknowledgement if its digest covers this node: if the sender does not know of the leave
     * yet, this node's ACK carries it. In protocol V2, a SYN-ACK may omit this node, because "nothing differs" can be
     * the response to a SYN from before the leave.
     */
    public void received(byte[] datagram, GossipAddress source) {
        boolean isSynAck = datagram.length > 3 && datagram[3] == MessageType.SYN_ACK.code();
        if (isSynAck
                && pending.contains(source)
                && (datagram[2] != ProtocolVersion.V2.code() || digestIncludesSelf(datagram))) {
            pending.remove(source);
        }
    }

    private boolean digestIncludesSelf(byte[] datagram) {
        return new MessageCodec(MAX_STREAM_BYTES, new IdentityTable()).decode(datagram) instanceof Envelope envelope
                && envelope.message() instanceof Message.SynAck synAck
                && IntStream.range(0, synAck.digest().size())
                        .mapToObj(synAck.digest()::identity)
                        .anyMatch(members.self().identity()::equals);
    }

    /** Returns whether all members have acknowledged, ignoring those that have left or are dead. */
    public boolean isComplete() {
        pending.removeIf(address -> members.at(address).noneMatch(Member::isLiveOrJoining));
        return pending.isEmpty();
    }
}
