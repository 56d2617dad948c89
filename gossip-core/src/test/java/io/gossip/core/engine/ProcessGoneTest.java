/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what happens when the process of a member is known to have ended. */
class ProcessGoneTest {
    private static final Duration ROUNDS = VirtualCluster.INTERVAL.multipliedBy(3);

    private final VirtualCluster cluster = new VirtualCluster(11);
    private final VirtualCluster.Node a = cluster.start("a", 1);
    private final VirtualCluster.Node b = cluster.start("b", 2, 1);
    private final VirtualCluster.Node c = cluster.start("c", 3, 1);

    @BeforeEach
    void allAreLive() {
        cluster.runUntil(
                () -> a.live().size() == 3 && b.live().size() == 3 && c.live().size() == 3, ROUNDS.multipliedBy(10));
    }

    @Test
    void memberIsDeadImmediatelyDespiteRelayedHeartbeats() {
        restrictLinks((from, to) -> !isBetween(a, c, from, to));

        a.handle(new Input.ProcessGone(c.identity()));

        assertThat(a.events).last().isEqualTo(new ClusterEvent.MemberDead(c.identity()));
        assertThat(a.live()).containsExactly("a", "b");
        cluster.run(ROUNDS);
        assertThat(a.live()).as("b relays its heartbeats, and phi is low").containsExactly("a", "b");
    }

    @Test
    void directHeartbeatRevivesMember() {
        restrictLinks((from, to) -> !from.equals(c.address));
        a.handle(new Input.ProcessGone(c.identity()));
        cluster.links((from, to) -> from.equals(c.address) || to.equals(c.address));

        c.handle(new Input.GossipRequested(a.address));
        cluster.run(Duration.ofMillis(2));

        assertThat(a.live()).containsExactly("a", "b", "c");
    }

    @Test
    void relayedHeartbeatsReviveMemberAfterTenSeconds() {
        restrictLinks((from, to) -> !isBetween(a, c, from, to));
        a.handle(new Input.ProcessGone(c.identity()));

        cluster.runUntil(() -> a.live().contains("c"), Duration.ofSeconds(12));
    }

    @Test
    void successorAtSameAddressDoesNotReviveMember() {
        VirtualCluster.ScriptedPeer place = cluster.liveScriptedPeer(a, 9, "old");
        NodeIdentity old = place.identity("old", 1);
        a.handle(new Input.ProcessGone(old));

        place.syn(a, entry(old, 50), entry(place.identity("younger", 2), 1));
        assertThat(a.live()).doesNotContain("old");
    }

    /** The successor's clock was set back, so it has the lower generation. */
    @Test
    void successorWithLowerGenerationDoesNotReviveMember() {
        VirtualCluster.ScriptedPeer place = cluster.liveScriptedPeer(a, 9, "old");
        NodeIdentity old = place.identity("old", 1);
        NodeIdentity successor = place.identity("old", 0);
        a.handle(new Input.ProcessGone(old));

        for (int heartbeat = 1; heartbeat <= 5; heartbeat++) {
            place.syn(a, entry(old, 50 + heartbeat), entry(successor, heartbeat));
            cluster.run(VirtualCluster.INTERVAL);
        }

        assertThat(a.snapshot().members())
                .filteredOn(member -> member.state() == MemberState.LIVE)
                .extracting(member -> member.node().identity())
                .contains(successor)
                .doesNotContain(old);
    }

    @Test
    void heartbeatIsDirectEvenIfDigestListsPredecessor() {
        VirtualCluster.ScriptedPeer place = cluster.liveScriptedPeer(a, 9, "old");
        NodeIdentity old = place.identity("old", 1);
        place.syn(a, entry(old, 49), entry(place.identity("elder", 0), 1));
        cluster.run(VirtualCluster.INTERVAL);
        a.handle(new Input.ProcessGone(old));

        place.syn(a, entry(old, 50), entry(place.identity("elder", 0), 1));

        assertThat(a.live()).contains("old");
    }

    @Test
    void memberThatLeftStaysLeft() {
        c.handle(new Input.LeaveRequested());
        cluster.runUntil(() -> !a.live().contains("c"), ROUNDS);

        a.handle(new Input.ProcessGone(c.identity()));

        assertThat(a.snapshot().members())
                .filteredOn(member -> member.node().identity().equals(c.identity()))
                .extracting(member -> member.state())
                .containsExactly(MemberState.LEFT);
    }

    @Test
    void ignoresUnknownAndLocalIdentity() {
        int events = a.events.size();

        a.handle(new Input.ProcessGone(new NodeIdentity("nobody", 1, VirtualCluster.address(77))));
        a.handle(new Input.ProcessGone(a.identity()));

        assertThat(a.events).hasSize(events);
    }

    /** Changes the links, and lets the datagrams in transit arrive. */
    private void restrictLinks(BiPredicate<GossipAddress, GossipAddress> passes) {
        cluster.links(passes);
        cluster.run(Duration.ofMillis(2));
    }

    private static boolean isBetween(
            VirtualCluster.Node one, VirtualCluster.Node other, GossipAddress from, GossipAddress to) {
        return (from.equals(one.address) && to.equals(other.address))
                || (from.equals(other.address) && to.equals(one.address));
    }
}
