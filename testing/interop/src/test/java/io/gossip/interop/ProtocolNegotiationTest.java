/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.wire.ProtocolVersion;
import io.gossip.testkit.Waiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests automatic protocol version selection with Rust members that read only V0, and with those that read V1. */
@WithRust
@Timeout(300)
class ProtocolNegotiationTest {
    private static final int ROUNDS = 30;

    @Test
    void selectsHighestVersionThatAllMembersRead(InteropCluster cluster) {
        V0OnlyRelay program = new V0OnlyRelay();
        cluster.onClose(program::close);
        RustPeer old = cluster.rust(options("old").advertise(program.address()));
        program.forwardTo(old.listening());
        JavaPeer one = cluster.java(options("one").protocolAuto().seedNode(old));
        JavaPeer two = cluster.java(options("two").protocolAuto().seedNode(one));

        InteropCluster.awaitAllLive(old, one, two);
        // Wait until both Java members have probed whether the old member reads V1.
        long rounds = Math.max(one.stats().rounds(), two.stats().rounds());
        int passed = program.passed();
        Waiting.untilPasses(TIMEOUT, () -> {
            assertThat(one.stats().rounds()).isGreaterThan(rounds + ROUNDS);
            assertThat(two.stats().rounds()).isGreaterThan(rounds + ROUNDS);
            assertThat(program.lost()).as("probes in V1").isPositive();
        });
        Waiting.untilPasses(TIMEOUT, () -> {
            InteropCluster.assertAllLive(old, one, two);
            assertThat(one.initiates()).isEqualTo(ProtocolVersion.V0);
            assertThat(two.initiates()).isEqualTo(ProtocolVersion.V0);
        });
        assertThat(program.passed()).as("datagrams in V0").isGreaterThan(passed);
        spreads(one, old);
        spreads(old, two);

        old.kill();
        Waiting.untilPasses(TIMEOUT, () -> {
            assertThat(one.initiates()).isEqualTo(ProtocolVersion.V2);
            assertThat(two.initiates()).isEqualTo(ProtocolVersion.V2);
        });

        // This member initiates handshakes in V0 but, like every member of its release, reads V1.
        RustPeer recent = cluster.rust(options("recent").seedNode(one));
        InteropCluster.awaitAllLive(recent, one, two);
        Waiting.untilPasses(TIMEOUT, () -> {
            assertThat(one.initiates()).isEqualTo(ProtocolVersion.V1);
            assertThat(two.initiates()).isEqualTo(ProtocolVersion.V1);
        });
        spreads(two, recent);
        spreads(recent, one);
    }

    @Test
    void joinsThroughRustSeedAfterTryingV2(InteropCluster cluster) {
        RustPeer rust = cluster.rust(options("rust"));
        JavaPeer one = cluster.java(options("one").protocolAuto().seedNode(rust));
        JavaPeer two = cluster.java(options("two").protocolAuto().seedNode(rust));

        InteropCluster.awaitAllLive(rust, one, two);
        spreads(one, rust);
        spreads(rust, two);
        spreads(two, one);
    }

    private static void spreads(RunningMember writer, RunningMember reader) {
        writer.set("to " + reader.nodeId(), "hello");
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(reader.view().valueOf(writer.identity(), "to " + reader.nodeId()))
                        .isEqualTo("hello"));
    }

    private static PeerOptions options(String nodeId) {
        return new PeerOptions(nodeId, NetworkVariant.V0_IPV4);
    }
}
