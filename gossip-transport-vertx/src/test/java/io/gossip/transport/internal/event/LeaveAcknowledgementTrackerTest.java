/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.message.Message;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.wire.Envelope;
import io.gossip.core.wire.IdentityTable;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.ProtocolVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaveAcknowledgementTrackerTest {
    private static final NodeIdentity SELF = new NodeIdentity("a", 1, GossipAddress.parse("127.0.0.1:1"));
    private static final NodeIdentity PEER = new NodeIdentity("b", 1, GossipAddress.parse("127.0.0.1:2"));

    @Test
    void ignoresResponseToSynFromBeforeTheLeave() {
        MemberTable members = new MemberTable(SELF, id -> false, 0);
        members.apply(List.of(new ClusterEvent.MemberJoined(PEER), new ClusterEvent.MemberAlive(PEER)), 0);
        LeaveAcknowledgementTracker acks = new LeaveAcknowledgementTracker(members);
        acks.sent(new Effect.Send(
                new byte[0], PEER.gossipAddress(), Effect.Purpose.FAREWELL, EngineStats.DatagramType.SYN));

        acks.received(synAck(), PEER.gossipAddress());
        assertThat(acks.isComplete()).isFalse();
        acks.received(synAck(new NodeDigest(SELF, 1, 0, 1)), PEER.gossipAddress());
        assertThat(acks.isComplete()).isTrue();
    }

    private static byte[] synAck(NodeDigest... named) {
        Digest digest = Digest.of(List.of(named)).with(new Buckets(List.of(), false));
        return new MessageCodec(0, new IdentityTable())
                .encode(new Envelope(ProtocolVersion.V2, new Message.SynAck(digest, Delta.EMPTY)));
    }
}
