/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.event;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.wire.MessageType;
import java.util.HashSet;
import java.util.Set;

/** Who has yet to answer the goodbye of a node that leaves. Confined. */
public final class Goodbye {
    private final OtherMembers others;
    private final Set<GossipAddress> unanswered = new HashSet<>();

    public Goodbye(OtherMembers others) {
        this.others = others;
    }

    public void sent(Effect.Send send) {
        if (send.purpose() == Effect.Purpose.FAREWELL) {
            unanswered.add(send.target());
        }
    }

    /** Any SYN-ACK counts: if its sender does not know yet that we leave, the answer to it says so. */
    public void received(byte[] datagram, GossipAddress source) {
        if (datagram.length > 3 && datagram[3] == MessageType.SYN_ACK.code()) {
            unanswered.remove(source);
        }
    }

    /** Who has left in the meantime, or has fallen silent before, is not worth waiting for. */
    public boolean isAnswered() {
        unanswered.retainAll(others.addresses());
        return unanswered.isEmpty();
    }
}
