/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.table.Copies;
import io.gossip.core.internal.table.Copy;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member that can send but receives nothing. */
class DeafMemberTest {
    private final VirtualCluster cluster = new VirtualCluster(3);

    private VirtualCluster.Node start(String id, int port, ProtocolChoice protocol) {
        return cluster.start(id, 1, port, Map.of(), b -> b.quickStart(true).protocolVersion(protocol), 1);
    }

    private static Duration rounds(int count) {
        return VirtualCluster.INTERVAL.multipliedBy(count);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void isDeadForTheOthersAndReturnsByItself(ProtocolChoice protocol) {
        VirtualCluster.Node a = start("a", 1, protocol);
        VirtualCluster.Node b = start("b", 2, protocol);
        VirtualCluster.Node deaf = start("deaf", 3, protocol);
        cluster.run(rounds(50));
        assertThat(a.live()).hasSize(3);

        cluster.links((from, to) -> !to.equals(deaf.address));
        cluster.runUntil(() -> a.live().size() == 2 && b.live().size() == 2, rounds(20));
        a.events.clear();
        cluster.run(rounds(600));
        assertThat(a.events).isEmpty();

        cluster.links((from, to) -> true);
        cluster.runUntil(
                () -> a.live().size() == 3
                        && b.live().size() == 3
                        && deaf.live().size() == 3,
                rounds(4));
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void isUnansweredUnlikeAMemberThatHasNoKeys(ProtocolChoice protocol) {
        VirtualCluster.Node a = start("a", 1, protocol);
        VirtualCluster.Node keyless = start("keyless", 2, ProtocolChoice.V0);
        cluster.links((from, to) -> !to.equals(VirtualCluster.address(3)));
        VirtualCluster.Node deaf = start("deaf", 3, protocol);
        for (int round = 0; round < 30; round++) {
            cluster.run(rounds(1));
            assertThat(a.with(Copies::of).copy(keyless.identity())).isNotEqualTo(Copy.UNANSWERED);
        }
        assertThat(keyless.with(access -> access.node(keyless.identity()))
                        .orElseThrow()
                        .entries())
                .isEmpty();
        assertThat(a.with(Copies::of).copy(deaf.identity())).isEqualTo(Copy.UNANSWERED);

        cluster.links((from, to) -> true);

        cluster.runUntil(() -> a.with(Copies::of).copy(deaf.identity()) != Copy.UNANSWERED, rounds(4));
    }

    @Test
    void isDeadIfItHasNeverReceivedAnything() {
        VirtualCluster.Node a = start("a", 1, ProtocolChoice.V2);
        cluster.links((from, to) -> to.equals(a.address));
        VirtualCluster.Node deaf = start("deaf", 2, ProtocolChoice.V2);

        cluster.run(rounds(30));

        assertThat(a.events).contains(new ClusterEvent.MemberJoined(deaf.identity()));
        assertThat(a.live()).containsExactly("a");
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void twoMembersThatHaveBothStoppedTheirHeartbeatsMeetAgain(ProtocolChoice protocol) {
        VirtualCluster.Node a = start("a", 1, protocol);
        VirtualCluster.Node b = start("b", 2, protocol);
        cluster.run(rounds(50));
        cluster.links((from, to) -> false);
        cluster.run(rounds(600));
        assertThat(a.live()).containsExactly("a");

        cluster.links((from, to) -> true);

        cluster.runUntil(() -> a.live().size() == 2 && b.live().size() == 2, rounds(3));
    }

    @Test
    void memberThatHasWaitedAloneSoonFindsAnyOneOfItsSeeds() {
        for (int port = 1; port <= 6; port++) {
            VirtualCluster trial = new VirtualCluster(port);
            VirtualCluster.Node alone = trial.start("alone", 1, 9, Map.of(), b -> b.quickStart(true), 1, 2, 3, 4, 5, 6);
            trial.run(rounds(30));

            VirtualCluster.Node seed = trial.start("seed", port);
            trial.run(rounds(3));

            assertThat(alone.events).contains(new ClusterEvent.MemberJoined(seed.identity()));
        }
    }

    @Test
    void memberThatHasWaitedAloneIsLiveAsSoonAsItsSeedStarts() {
        VirtualCluster.Node b = start("b", 2, ProtocolChoice.V2);
        cluster.run(rounds(600));
        assertThat(b.live()).containsExactly("b");

        VirtualCluster.Node a = start("a", 1, ProtocolChoice.V2);

        cluster.runUntil(() -> a.live().size() == 2 && b.live().size() == 2, rounds(3));
    }
}
