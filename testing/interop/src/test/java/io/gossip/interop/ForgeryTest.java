/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.testkit.Waiting;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests forged information about a Rust member that is sent to a Java member. */
@WithRust
@Timeout(600)
class ForgeryTest {
    /** Longer than the detection time of a silent member, which is phi 12 times a mean interval below 100 ms. */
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
        JavaPeer java = cluster.java(steady("j1", variant));
        RustPeer rust = cluster.rust(steady("r1", variant).seedNode(java));
        JavaPeer javaWitness = cluster.java(steady("j2", variant).seedNode(java));
        RustPeer rustWitness = cluster.rust(steady("r2", variant).seedNode(java));
        RunningMember[] honest = {java, rust, javaWitness, rustWitness};
        InteropCluster.awaitAllLive(honest);
        RawGossipSocket socket = socketOf(forger, java, variant, cluster);

        long current = java.view().of(rust.identity()).heartbeat();
        long value = Long.parseUnsignedLong(jump);
        long forged = Long.compareUnsigned(value, 1_000_000) < 0 ? current + value : value;
        socket.synAnswered(java.address(), List.of(new NodeDigest(rust.identity(), forged, 0, 0)));

        assertStayLive(java, honest);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_IPV4", "V1_IPV6"})
    void ignoresForgedDeltaFromUnverifiedSender(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(steady("j1", variant));
        RustPeer rust = cluster.rust(steady("r1", variant).seedNode(java).keyValue("own", "true"));
        RustPeer rustWitness = cluster.rust(steady("r2", variant).seedNode(java));
        RunningMember[] honest = {java, rust, rustWitness};
        InteropCluster.awaitAllLive(honest);
        RawGossipSocket outsider = socketOf(Forger.UNVERIFIED_SENDER, java, variant, cluster);

        outsider.ack(java.address(), resetOf(rust.identity()));
        Waiting.untilPasses(
                TIMEOUT, () -> assertThat(java.stats().nodeDeltasIgnored()).isPositive());

        assertStayLive(java, honest);
        for (RunningMember reader : honest) {
            ObservedCluster.NodeState known = reader.view().of(rust.identity());
            assertThat(known.entries()).as("at %s", reader).containsOnlyKeys("own");
            assertThat(known.maxVersion()).isEqualTo(1);
            assertThat(known.lastGcVersion()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_IPV4", "V1_IPV6"})
    void forgedDeltaFromLiveMemberDoesNotReachStateOwner(NetworkVariant variant, InteropCluster cluster) {
        JavaPeer java = cluster.java(steady("j1", variant));
        RustPeer rust = cluster.rust(steady("r1", variant).seedNode(java).keyValue("own", "true"));
        InteropCluster.awaitAllLive(java, rust);
        RawGossipSocket member = socketOf(Forger.LIVE_MEMBER, java, variant, cluster);

        Waiting.untilPasses(TIMEOUT, () -> {
            // Repeated, because a member is live after one direct heartbeat but trusted about others only after two.
            member.ack(java.address(), resetOf(rust.identity()));
            assertThat(java.view().valueOf(rust.identity(), "own")).isEqualTo("false");
        });

        assertStayLive(java, java, rust);
        ObservedCluster.NodeState known = rust.view().of(rust.identity());
        assertThat(known.entries()).containsOnlyKeys("own");
        assertThat(known.maxVersion()).isEqualTo(1);
        assertThat(rust.view().valueOf(rust.identity(), "own")).isEqualTo("true");
    }

    private static PeerOptions steady(String nodeId, NetworkVariant variant) {
        return new PeerOptions(nodeId, variant).phiThreshold(12);
    }

    private static RawGossipSocket socketOf(
            Forger forger, RunningMember listener, NetworkVariant variant, InteropCluster cluster) {
        return switch (forger) {
            case UNVERIFIED_SENDER -> {
                RawGossipSocket outsider = new RawGossipSocket(variant);
                cluster.onClose(outsider::close);
                yield outsider;
            }
            case LIVE_MEMBER -> {
                FakeMember fake = FakeMember.liveAt(listener, variant);
                cluster.onClose(fake::close);
                yield fake.socket();
            }
        };
    }

    private static NodeDelta resetOf(NodeIdentity victim) {
        long gcVersion = 1_000_000_000;
        KeyMutation forged = new KeyMutation("own", "false", gcVersion + 1, EntryStatus.SET);
        return new NodeDelta(victim, gcVersion, 0, List.of(forged), forged.version());
    }

    private static void assertStayLive(JavaPeer clock, RunningMember... honest) {
        List<NodeIdentity> all = Stream.of(honest).map(RunningMember::identity).toList();
        long end = clock.stats().rounds() + WATCHED_ROUNDS;
        while (clock.stats().rounds() < end) {
            for (RunningMember peer : honest) {
                assertThat(peer.view().live()).as("live to %s", peer).containsAll(all);
            }
        }
    }
}
