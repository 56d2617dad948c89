/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests forged information about a Rust member that is sent to a Java member, in virtual time. */
@WithRust
@Timeout(600)
class ForgeryTest {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** Longer than the detection time of a silent member, which is phi 12 times a mean interval of about 100 ms. */
    private static final int WATCHED_ROUNDS = 25;

    /** The sender of the forged datagram. */
    enum Forger {
        UNVERIFIED_SENDER,
        LIVE_MEMBER
    }

    @ParameterizedTest
    @CsvSource({
        "UNVERIFIED_SENDER, 500,                  V0_IPV4",
        "UNVERIFIED_SENDER, 100000,               V1_IPV6",
        "UNVERIFIED_SENDER, 9223372036854775808,  V0_IPV6",
        "UNVERIFIED_SENDER, 18446744073709551615, V1_IPV4",
        "LIVE_MEMBER,       500,                  V1_IPV4",
        "LIVE_MEMBER,       100000,               V0_IPV6",
        "LIVE_MEMBER,       9223372036854775808,  V1_IPV6",
        "LIVE_MEMBER,       18446744073709551615, V0_IPV4",
    })
    void aForgedHeartbeatDoesNotSilenceARustMember(
            Forger forger, String jump, NetworkVariant variant, InteropCluster cluster) {
        VirtualNetwork network = new VirtualNetwork(cluster, INTERVAL);
        VirtualJava java = network.java(steady("j1", variant));
        VirtualMember rust = network.rust(steady("r1", variant));
        network.java(steady("j2", variant));
        network.rust(steady("r2", variant));
        Sender sender = new Sender(forger, variant, network, java);

        long current = java.view().of(rust.identity()).heartbeat();
        long value = Long.parseUnsignedLong(jump);
        long forged = Long.compareUnsigned(value, 1_000_000) < 0 ? current + value : value;
        sender.syn(rust.identity(), forged);

        sender.assertOthersStayLive(WATCHED_ROUNDS);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_IPV4", "V1_IPV6"})
    void ignoresForgedDeltaFromUnverifiedSender(NetworkVariant variant, InteropCluster cluster) {
        VirtualNetwork network = new VirtualNetwork(cluster, INTERVAL);
        VirtualJava java = network.java(steady("j1", variant));
        VirtualMember rust = network.rust(steady("r1", variant).keyValue("own", "true"));
        VirtualMember rustWitness = network.rust(steady("r2", variant));
        Sender sender = new Sender(Forger.UNVERIFIED_SENDER, variant, network, java);

        long ignored = java.stats().count(EngineCounter.NODE_DELTAS_IGNORED);
        sender.ack(resetOf(rust.identity()));

        assertThat(java.stats().count(EngineCounter.NODE_DELTAS_IGNORED)).isGreaterThan(ignored);

        sender.assertOthersStayLive(WATCHED_ROUNDS);
        for (VirtualMember reader : List.of(java, rust, rustWitness)) {
            ObservedCluster.NodeState known = reader.view().of(rust.identity());
            assertThat(known.entries()).as("at %s", reader).containsOnlyKeys("own");
            assertThat(known.maxVersion()).isEqualTo(1);
            assertThat(known.lastGcVersion()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_IPV4", "V1_IPV6"})
    void forgedDeltaFromLiveMemberDoesNotReachStateOwner(NetworkVariant variant, InteropCluster cluster) {
        VirtualNetwork network = new VirtualNetwork(cluster, INTERVAL);
        VirtualJava java = network.java(steady("j1", variant));
        VirtualMember rust = network.rust(steady("r1", variant).keyValue("own", "true"));
        Sender sender = new Sender(Forger.LIVE_MEMBER, variant, network, java);

        sender.ack(resetOf(rust.identity()));
        assertThat(java.view().valueOf(rust.identity(), "own")).isEqualTo("false");

        sender.assertOthersStayLive(WATCHED_ROUNDS);
        ObservedCluster.NodeState known = rust.view().of(rust.identity());
        assertThat(known.entries()).containsOnlyKeys("own");
        assertThat(known.maxVersion()).isEqualTo(1);
        assertThat(rust.view().valueOf(rust.identity(), "own")).isEqualTo("true");
    }

    private static PeerOptions steady(String nodeId, NetworkVariant variant) {
        return new PeerOptions(nodeId, variant).phiThreshold(12);
    }

    private static NodeDelta resetOf(NodeIdentity victim) {
        long gcVersion = 1_000_000_000;
        KeyMutation forged = new KeyMutation("own", "false", gcVersion + 1, EntryStatus.SET);
        return new NodeDelta(victim, gcVersion, 0, List.of(forged), forged.version());
    }

    /** Sends to one member and ignores its responses. As a live member, it also sends a heartbeat in each round. */
    private static final class Sender {
        private final Forger forger;
        private final NetworkVariant variant;
        private final VirtualNetwork network;
        private final VirtualMember target;
        private final NodeIdentity identity;
        private long heartbeat;

        /** Lets the cluster form. */
        Sender(Forger forger, NetworkVariant variant, VirtualNetwork network, VirtualMember target) {
            this.forger = forger;
            this.variant = variant;
            this.network = network;
            this.target = target;
            identity = new NodeIdentity("fake", 1, GossipAddress.parse(variant.host + ":7999"));
            network.run(10);
            assertOthersStayLive(5);
            assertThat(target.view().live().contains(identity)).isEqualTo(forger == Forger.LIVE_MEMBER);
        }

        void syn(NodeIdentity about, long claimedHeartbeat) {
            send(new Message.Syn(Digest.of(List.of(new NodeDigest(about, claimedHeartbeat, 0, 0))), "interop"));
        }

        void ack(NodeDelta delta) {
            send(new Message.Ack(new Delta(List.of(delta))));
        }

        void assertOthersStayLive(int rounds) {
            for (int round = 0; round < rounds; round++) {
                if (forger == Forger.LIVE_MEMBER) {
                    syn(identity, ++heartbeat);
                }
                network.run(1);
                network.assertAllLive();
            }
        }

        private void send(Message message) {
            target.receive(GossipPacket.of(identity.gossipAddress(), target.address(), variant.protocol, message));
        }
    }
}
