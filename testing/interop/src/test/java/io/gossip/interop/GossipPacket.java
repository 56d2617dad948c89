/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Decoded;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.wire.ProtocolVersion;

/** A datagram with its source and destination. */
record GossipPacket(GossipAddress from, GossipAddress to, byte[] datagram) {
    private static final int MAX_STREAM_BYTES = 1 << 24;

    static GossipPacket of(GossipAddress from, GossipAddress to, ProtocolVersion version, Message message) {
        return new GossipPacket(from, to, codec().encode(new Envelope(version, message)));
    }

    Envelope decode() {
        Decoded decoded = codec().decode(datagram);
        if (decoded instanceof Envelope envelope) {
            return envelope;
        }
        throw new AssertionError(from + " sent an undecodable datagram: " + decoded);
    }

    private static MessageCodec codec() {
        return new MessageCodec(MAX_STREAM_BYTES, new IdentityTable());
    }
}
