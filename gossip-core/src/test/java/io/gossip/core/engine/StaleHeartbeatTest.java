/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Peers can disagree on the last heartbeat of a crashed member, which looks like an increase to a node that never met it. */
class StaleHeartbeatTest {
    private final VirtualCluster cluster = new VirtualCluster(5);
    private final VirtualCluster.Node node = cluster.start("node", 1, 1, Map.of(), b -> b.quickStart(true), 2);
    private final VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(2);
    private final VirtualCluster.ScriptedPeer place = cluster.scriptedPeer(9);
    private final NodeIdentity other = place.identity("other", 5);

    @Test
    void aJoiningNodeTakesTwoRelayedIncreases() {
        seed.syn(node, entry(other, 500));
        seed.syn(node, entry(other, 503));
        assertThat(node.live()).doesNotContain("other");

        seed.syn(node, entry(other, 506));
        assertThat(node.live()).contains("other");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "15, true", "16, false"})
    void aYoungMemberTakesTwoRelayedIncreasesAndASmallClusterAsksIt(int peers, boolean isAsked) {
        for (int i = 0; i < peers; i++) {
            cluster.start("peer" + i, 1, 10 + i, Map.of(), b -> b.quickStart(true), 1);
        }
        cluster.run(Duration.ofSeconds(2));
        seed.syn(node, entry(other, 5));
        cluster.run(Duration.ofSeconds(2));
        assertThat(node.live()).hasSize(1 + peers);

        seed.syn(node, entry(other, 8));
        cluster.run(VirtualCluster.INTERVAL);
        assertThat(node.live()).doesNotContain("other");

        place.inbox.clear();
        seed.syn(node, entry(other, 11));
        if (isAsked) {
            assertThat(node.live()).doesNotContain("other");
            assertThat(place.inbox).isNotEmpty();
            place.syn(node, entry(other, 12));
        }
        assertThat(node.live()).contains("other");
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 6}) // the clock may have been set back
    void aYoungSuccessorOfALiveMemberIsLiveWhenItsAddressResponds(long generation) {
        cluster.run(Duration.ofSeconds(3));
        seed.syn(node, entry(other, 500));
        place.syn(node, entry(other, 503));
        NodeIdentity successor = place.identity("successor", generation);
        seed.syn(node, entry(successor, 5));
        seed.syn(node, entry(successor, 8));
        assertThat(node.live()).contains("other").doesNotContain("successor");

        place.syn(node, entry(other, 503), entry(successor, 9));

        assertThat(node.live()).contains("successor");
    }

    /** The digests look like those of a successor that relays the member's last heartbeats. */
    @Test
    void anOlderMemberWhoseClockWasSetBackIsLiveAtTheTenthIncreaseFromItsAddress() {
        NodeIdentity predecessor = place.identity("predecessor", 6);
        cluster.run(Duration.ofSeconds(3));
        int heartbeat = 500;
        while (heartbeat < 505) {
            seed.syn(node, entry(other, heartbeat++), entry(predecessor, 70));
        }

        for (int increase = 1; increase <= 10; increase++) {
            assertThat(node.live()).doesNotContain("other");
            place.syn(node, entry(other, heartbeat++), entry(predecessor, 70));
        }

        assertThat(node.live()).contains("other").doesNotContain("predecessor");
    }

    @Test
    void aYoungMemberThatSendsFromAnotherAddressIsLiveAtOnce() {
        VirtualCluster.Node sealed =
                cluster.start("sealed", 1, 3, Map.of(), b -> b.quickStart(true).authenticated(true));
        cluster.run(Duration.ofSeconds(3));
        VirtualCluster.ScriptedPeer gateway = cluster.scriptedPeer(8);

        gateway.syn(sealed, entry(other, 5));
        gateway.syn(sealed, entry(other, 8));

        assertThat(sealed.live()).contains("other");
    }

    @Test
    void anOlderMemberIsAskedAtTheSecondRelayedIncrease() {
        cluster.run(Duration.ofSeconds(3));
        seed.syn(node, entry(other, 500));
        seed.syn(node, entry(other, 503));
        place.inbox.clear();

        seed.syn(node, entry(other, 506));
        assertThat(place.inbox).isNotEmpty();
        seed.syn(node, entry(other, 509));
        cluster.run(VirtualCluster.INTERVAL);
        assertThat(node.live()).doesNotContain("other");

        place.syn(node, entry(other, 512));
        assertThat(node.live()).contains("other");
    }

    @Test
    void anAddressThatSeemedForeignIsAskedOnceForEachRelayedIncrease() {
        seed.syn(node, entry(other, 500));
        cluster.run(Duration.ofSeconds(3));
        Digest unrelated = Digest.of(List.of(entry(place.identity("stranger", 1), 7)));
        place.send(node, new Message.SynAck(unrelated, new Delta(List.of())));
        place.inbox.clear();
        seed.syn(node, entry(other, 503));
        cluster.run(Duration.ofSeconds(2));
        assertThat(place.inbox).isEmpty();

        seed.syn(node, entry(other, 506));
        assertThat(place.inbox).hasSize(1);
        cluster.run(Duration.ofSeconds(2));
        assertThat(place.inbox).hasSize(1);

        place.send(node, new Message.SynAck(Digest.of(List.of(entry(other, 509))), new Delta(List.of())));
        assertThat(node.live()).contains("other");
    }

    @Test
    void anOlderMemberThatOnlyOthersReachIsLiveWhenItsHeartbeatKeepsRising() {
        for (int round = 0; round <= 5; round++) {
            cluster.run(VirtualCluster.INTERVAL);
            seed.syn(node, entry(other, 500 + 3 * round));
        }

        assertThat(node.live()).contains("other");
    }

    @Test
    void aMemberThatHasLongBeenDeadNeedsRelayedIncreasesForThreeRounds() {
        seed.syn(node, entry(other, 500));
        cluster.run(Duration.ofSeconds(15));

        for (int round = 1; round <= 3; round++) {
            seed.syn(node, entry(other, 500 + 3 * round));
            cluster.run(VirtualCluster.INTERVAL);
            assertThat(node.live()).doesNotContain("other");
        }
        seed.syn(node, entry(other, 512));

        assertThat(node.live()).contains("other");
    }

    @Test
    void twoRelayedIncreasesThatAreFarApartAreNotEnough() {
        seed.syn(node, entry(other, 500));
        seed.syn(node, entry(other, 503));
        cluster.run(Duration.ofSeconds(15));
        seed.syn(node, entry(other, 506));

        assertThat(node.live()).doesNotContain("other");
    }

    @Test
    void oneDirectIncreaseIsEnough() {
        seed.syn(node, entry(other, 500));
        place.syn(node, entry(other, 503));

        assertThat(node.live()).contains("other");
    }

    @Test
    void oneRelayedIncreaseIsEnoughForAMemberThatIsStarting() {
        seed.syn(node, entry(other, 5));
        seed.syn(node, entry(other, 8));

        assertThat(node.live()).contains("other");
    }
}
