/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how Rust members see a Java member that can send but receives nothing, in virtual time. */
@WithRust
@Timeout(300)
class DeafMemberTest {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int ROUNDS = 60;

    @Test
    void rustMembersDeclareItDeadAndReviveIt(InteropCluster cluster) {
        VirtualNetwork network = new VirtualNetwork(cluster, INTERVAL);
        VirtualMember first = network.rust(new PeerOptions("first", NetworkVariant.V0_IPV4));
        VirtualMember second = network.rust(new PeerOptions("second", NetworkVariant.V0_IPV4));
        network.java(new PeerOptions("java", NetworkVariant.V0_IPV4));
        List<VirtualMember> rust = List.of(first, second);

        network.run(ROUNDS);
        network.assertAllLive();

        network.run(ROUNDS, rust);
        for (VirtualMember member : rust) {
            assertThat(member.view().live()).containsExactlyInAnyOrder(first.identity(), second.identity());
        }

        network.run(ROUNDS);
        network.assertAllLive();
    }
}
