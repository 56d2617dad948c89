/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.identity.GossipAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how Rust members see a Java member that can send but receives nothing, in virtual time. */
@WithRust
@Timeout(300)
class DeafMemberTest {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int ROUNDS = 60;
    private static final int SEED_PORT = 7_000;

    @Test
    void rustMembersDeclareItDeadAndReviveIt(InteropCluster cluster) {
        VirtualMember first = cluster.virtualRust(options("first", SEED_PORT));
        VirtualMember second = cluster.virtualRust(options("second", SEED_PORT + 1));
        VirtualMember java =
                VirtualJava.start(options("java", SEED_PORT + 2), new Random(1), DetectorSettings.DEFAULT.rule());
        List<VirtualMember> rust = List.of(first, second);
        List<VirtualMember> all = List.of(first, second, java);

        run(all, all);
        assertAllLive(all);

        run(all, rust);
        for (VirtualMember member : rust) {
            assertThat(member.view().live()).containsExactlyInAnyOrder(first.identity(), second.identity());
        }

        run(all, all);
        assertAllLive(all);
    }

    private static PeerOptions options(String nodeId, int port) {
        return new PeerOptions(nodeId, NetworkVariant.V0_IPV4)
                .port(port)
                .interval(INTERVAL)
                .seedNode(GossipAddress.parse("127.0.0.1:" + SEED_PORT));
    }

    private static void run(List<VirtualMember> members, List<VirtualMember> receivers) {
        Deque<GossipPacket> inFlight = new ArrayDeque<>();
        for (int round = 0; round < ROUNDS; round++) {
            members.forEach(member -> inFlight.addAll(member.advance(INTERVAL, 1)));
            while (!inFlight.isEmpty()) {
                GossipPacket packet = inFlight.remove();
                receivers.stream()
                        .filter(member -> member.identity().gossipAddress().equals(packet.to()))
                        .forEach(member -> inFlight.addAll(member.receive(packet)));
            }
        }
    }

    private static void assertAllLive(List<VirtualMember> members) {
        for (VirtualMember member : members) {
            assertThat(member.view().live()).hasSameSizeAs(members);
        }
    }
}
