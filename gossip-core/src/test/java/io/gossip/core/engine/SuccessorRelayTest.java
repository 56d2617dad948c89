/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that has inherited an address relays the heartbeats of its predecessor from that address. */
class SuccessorRelayTest {
    private final VirtualCluster cluster = new VirtualCluster(5);
    private final VirtualCluster.Node node = cluster.start("node", 1, 1, Map.of(), b -> b.quickStart(true), 2);
    private final VirtualCluster.ScriptedPeer seed = cluster.scriptedPeer(2);
    private final VirtualCluster.ScriptedPeer place = cluster.scriptedPeer(9);
    private final NodeIdentity old = place.identity("old", 5);

    @ParameterizedTest
    @ValueSource(strings = {"old", "other"})
    void outdatedHeartbeatDoesNotMakePredecessorLiveAtNewMember(String nodeId) {
        NodeIdentity successor = place.identity(nodeId, 6);
        seed.syn(node, entry(old, 100), entry(successor, 1));

        place.syn(node, entry(old, 98), entry(successor, 1));
        cluster.run(VirtualCluster.INTERVAL);

        assertThat(node.events).doesNotContain(new ClusterEvent.MemberAlive(old));
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "other"})
    void laterHeartbeatFromUnverifiedSuccessorDoesNotMakePredecessorLive(String nodeId) {
        seed.syn(node, entry(old, 10));

        place.syn(node, entry(old, 11), entry(place.identity(nodeId, 6), 1));
        cluster.run(VirtualCluster.INTERVAL);

        assertThat(node.events).doesNotContain(new ClusterEvent.MemberAlive(old));
    }

    /** A successor with the lower generation has had its clock set back. */
    @ParameterizedTest
    @CsvSource({"other, 6", "other, 4", "old, 4"})
    void successorThatCatchesUpDoesNotRevivePredecessor(String nodeId, long generation) {
        for (int heartbeat = 95; heartbeat <= 100; heartbeat++) {
            place.syn(node, entry(old, heartbeat));
            cluster.run(VirtualCluster.INTERVAL);
        }
        cluster.runUntil(() -> !node.live().contains("old"), Duration.ofSeconds(5));
        NodeIdentity successor = place.identity(nodeId, generation);
        node.events.clear();

        place.syn(node, entry(successor, 1));
        for (int step = 0; step < 6; step++) {
            place.syn(node, entry(successor, 2 + step), entry(old, 95 + step));
            cluster.run(VirtualCluster.INTERVAL);
        }

        assertThat(node.events)
                .contains(new ClusterEvent.MemberAlive(successor))
                .doesNotContain(new ClusterEvent.MemberAlive(old));
    }

    @Test
    void memberThatListsAnInventedSuccessorBecomesLiveByItsOwnHeartbeats() {
        seed.syn(node, entry(old, 100));

        beatBesideInventedSuccessor();

        assertThat(node.with(ClusterAccess::liveNodes)).contains(old);
    }

    @Test
    void removedMemberThatListsAnInventedSuccessorRefutesItsForgedHeartbeat() {
        seed.syn(node, entry(old, 1L << 40));
        assertThat(node.<Boolean>with(access -> access.remove(old))).isTrue();

        beatBesideInventedSuccessor();

        assertThat(node.with(ClusterAccess::liveNodes)).contains(old);
    }

    private void beatBesideInventedSuccessor() {
        for (int heartbeat = 101; heartbeat <= 120; heartbeat++) {
            place.syn(node, entry(old, heartbeat), entry(place.identity("old", 6), 1));
            cluster.run(VirtualCluster.INTERVAL);
        }
    }
}
