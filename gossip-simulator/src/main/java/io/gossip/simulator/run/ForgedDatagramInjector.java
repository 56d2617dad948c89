/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.scenario.Action.Attack;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Sends invalid and forged datagrams to simulated members. Its datagrams are neither lost nor delayed. */
final class ForgedDatagramInjector {
    private static final int OWN_ADDRESS = 0;
    private static final int MAX_GARBAGE_BYTES = 300;
    private static final int PHANTOM_ADDRESSES = 1_000;

    private final SimulatedClusterDriver cluster;
    private final Attack kind;
    private final RandomGenerator random;
    private final MessageCodec codec = new MessageCodec(1 << 20, new IdentityTable());
    private long invented;

    ForgedDatagramInjector(SimulatedClusterDriver cluster, Attack kind) {
        this.cluster = cluster;
        this.kind = kind;
        this.random = cluster.random(5, kind.name().hashCode());
    }

    void attack() {
        SimulatedMember victim = randomMember();
        if (victim == null) {
            return;
        }
        switch (kind) {
            case GARBAGE -> deliver(victim, OWN_ADDRESS, garbage());
            case MUTATE -> mutate(victim, false);
            case SPOOF -> mutate(victim, true);
            case INVENT -> invent(victim);
            case ANSWER -> answer(victim);
            case LIE -> lie(victim);
        }
    }

    private @Nullable SimulatedMember randomMember() {
        SimulatedMember member = cluster.members[1 + random.nextInt(cluster.members.length - 1)];
        return member.isStaying() ? member : null;
    }

    private void deliver(SimulatedMember victim, int source, byte[] datagram) {
        cluster.planDelivery(
                cluster.nowNanos, victim, new SimulatedDatagram(datagram, cluster.members[source].address, null));
    }

    private byte[] garbage() {
        byte[] bytes = new byte[random.nextInt(MAX_GARBAGE_BYTES)];
        random.nextBytes(bytes);
        EavesdroppedDatagramBuffer.Overheard real = cluster.recent.pick(random);
        if (real != null && random.nextBoolean()) {
            // A valid header makes the decoder read the rest.
            System.arraycopy(real.datagram(), 0, bytes, 0, Math.min(4, Math.min(bytes.length, real.datagram().length)));
        }
        return bytes;
    }

    private void mutate(SimulatedMember victim, boolean spoofed) {
        EavesdroppedDatagramBuffer.Overheard real = cluster.recent.pick(random);
        if (real == null || real.sender() == victim.number) {
            return;
        }
        byte[] bytes = real.datagram().clone();
        int changes = 1 + random.nextInt(8);
        for (int i = 0; i < changes && bytes.length > 0; i++) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        deliver(victim, spoofed ? real.sender() : OWN_ADDRESS, bytes);
    }

    private void invent(SimulatedMember victim) {
        NodeIdentity phantom = new NodeIdentity(
                "phantom" + (invented / 2),
                1,
                SimulatedMemberFactory.address(cluster.members.length + random.nextInt(PHANTOM_ADDRESSES)));
        NodeDigest entry = new NodeDigest(phantom, 1 + invented++, 0, 1);
        send(victim, OWN_ADDRESS, new Message.Syn(Digest.of(List.of(entry)), "simulated"));
        KeyMutation key = new KeyMutation("key", "invented", 1, EntryStatus.SET);
        send(victim, OWN_ADDRESS, new Message.Ack(new Delta(List.of(new NodeDelta(phantom, 0, 0, List.of(key), 1)))));
    }

    /**
     * Invents a member and responds in its name. The victim's request goes to an unused address, but the attacker does
     * not need to see it: requests have no ids, and the heartbeats that a response must show are available to any
     * sender.
     */
    private void answer(SimulatedMember victim) {
        GossipAddress address =
                SimulatedMemberFactory.address(cluster.members.length + (int) (invented % PHANTOM_ADDRESSES));
        NodeIdentity phantom = new NodeIdentity("ghost" + invented++, 1, address);
        NodeSnapshot actual = ownState(victim);
        for (int heartbeat = 1; heartbeat <= 2; heartbeat++) {
            Digest digest = Digest.of(List.of(
                    new NodeDigest(phantom, heartbeat, 0, 0),
                    new NodeDigest(
                            victim.identity(), actual.heartbeat(), actual.lastGcVersion(), actual.maxVersion())));
            Message message = heartbeat == 1
                    ? new Message.Syn(digest, "simulated")
                    : new Message.SynAck(digest, new Delta(List.of()));
            byte[] datagram =
                    codec.encode(new Envelope(cluster.scenario.engine().protocol(), message));
            cluster.planDelivery(cluster.nowNanos + heartbeat, victim, new SimulatedDatagram(datagram, address, null));
        }
    }

    private NodeSnapshot ownState(SimulatedMember member) {
        NodeIdentity identity = member.identity();
        return Objects.requireNonNull(cluster.<NodeSnapshot>with(
                member, (ClusterAccess access) -> access.node(identity).orElseThrow()));
    }

    private void lie(SimulatedMember victim) {
        SimulatedMember about = randomMember();
        SimulatedMember source = randomMember();
        if (about == null || source == null || source == victim || about == victim) {
            return;
        }
        NodeIdentity identity = about.identity();
        NodeSnapshot actual = ownState(about);
        if (random.nextBoolean()) {
            long heartbeat = actual.heartbeat() + (1L << random.nextInt(40));
            NodeDigest entry = new NodeDigest(identity, heartbeat, actual.lastGcVersion(), actual.maxVersion());
            send(victim, source.number, new Message.Syn(Digest.of(List.of(entry)), "simulated"));
        } else {
            long version = actual.maxVersion() + 1 + random.nextInt(5);
            KeyMutation key = new KeyMutation("lie", "untrue", version, EntryStatus.SET);
            NodeDelta delta =
                    new NodeDelta(identity, actual.lastGcVersion(), actual.maxVersion(), List.of(key), version);
            send(victim, source.number, new Message.Ack(new Delta(List.of(delta))));
        }
    }

    private void send(SimulatedMember victim, int source, Message message) {
        ProtocolVersion version = cluster.scenario.engine().protocol();
        deliver(victim, source, codec.encode(new Envelope(version, message)));
    }
}
