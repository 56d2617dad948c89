/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour of a cluster that every transport must support. */
abstract class ClusterContract {
    @SuppressWarnings("NullAway.Init")
    private NodeFixture fixture;

    abstract NodeFixture fixture();

    @BeforeEach
    void open() {
        fixture = fixture();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void threeMembersFindOneAnotherThroughOneSeedNode() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        GossipNode c = fixture.start("c", a);
        fixture.untilAllSeeAll(a, b, c);
        assertThat(Waiting.result(c.liveNodes())).containsExactly(a.self(), b.self(), c.self());
        assertThat(Waiting.result(c.deadNodes())).isEmpty();
        fixture.untilReads(c, b.self(), "name", Optional.of("b"));
    }

    @Test
    void writesAndDeletionsSpread() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        Waiting.result(b.withState(state -> state.set("color", "red")));
        fixture.untilReads(a, b.self(), "color", Optional.of("red"));
        Waiting.result(b.withState(state -> state.delete("color")));
        fixture.untilReads(a, b.self(), "color", Optional.empty());
    }

    @Test
    void closeAnnouncesGracefulLeave() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        fixture.untilAllSeeAll(a, b);
        List<ClusterEvent> events = NodeFixture.events(a);
        Waiting.result(b.close());
        fixture.untilSees(a, b.self(), MemberState.LEFT);
        assertThat(events).contains(new ClusterEvent.MemberLeft(b.self()));
        assertThat(b.termination().succeeded()).isTrue();
    }

    @Test
    void leaveIsAnnouncedWithoutStoppingTheNode() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        fixture.untilAllSeeAll(a, b);
        Waiting.result(b.leave());
        fixture.untilSees(a, b.self(), MemberState.LEFT);
        assertThat(b.termination().isComplete()).isFalse();
    }

    @Test
    void abortingIsSilentUntilTheDetectorNotices() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        fixture.untilAllSeeAll(a, b);
        List<ClusterEvent> events = NodeFixture.events(a);
        Waiting.result(b.abort());
        NodeFixture.detectFailures(a);
        fixture.untilSees(a, b.self(), MemberState.DEAD);
        assertThat(events)
                .contains(new ClusterEvent.MemberDead(b.self()))
                .doesNotContain(new ClusterEvent.MemberLeft(b.self()));
    }

    @Test
    void rejectsMemberOfAnotherCluster() {
        GossipNode a = fixture.start("a");
        CountDownLatch noticed = new CountDownLatch(1);
        Logger logger = Logger.getLogger(GossipNode.class.getName());
        logger.setFilter(record -> {
            if (record.getMessage().contains("belongs to cluster 'elsewhere'")) {
                noticed.countDown();
            }
            return true;
        });
        GossipNode outsider = fixture.start(fixture.options("stranger", a).setClusterId("elsewhere"));
        GossipNode b = fixture.start("b", a);
        try {
            fixture.untilAllSeeAll(a, b);
            Waiting.until(fixture.vertx, () -> Future.succeededFuture(noticed.getCount() == 0));
        } finally {
            logger.setFilter(null);
        }
        Waiting.until(fixture.vertx, () -> outsider.stats().map(stats -> stats.count(EngineCounter.BAD_CLUSTERS) > 2));
        assertThat(Waiting.result(outsider.liveNodes())).containsExactly(outsider.self());
        assertThat(Waiting.result(a.snapshot()).members()).hasSize(2);
    }

    @Test
    void rejoinsAfterImmediateRestartOnTheSamePort() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        fixture.untilAllSeeAll(a, b);
        Waiting.result(b.close());
        GossipNode again = fixture.start(
                fixture.options("b", a).setListenAddress(b.listenAddress().toString()));
        assertThat(again.self().generation()).isGreaterThanOrEqualTo(b.self().generation());
        fixture.untilSees(a, again.self(), MemberState.LIVE);
    }

    @Test
    void startsHandshakeOnRequest() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b");
        Waiting.result(b.gossip(a.listenAddress()));
        fixture.untilAllSeeAll(a, b);
    }

    @Test
    void anObserverMissesNothingBetweenSnapshotAndChanges() {
        GossipNode a = fixture.start("a");
        List<ClusterSnapshot> first = new CopyOnWriteArrayList<>();
        List<ClusterEvent> later = new CopyOnWriteArrayList<>();
        List<Future<?>> writes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            String key = "k" + i;
            writes.add(a.withState(state -> state.set(key, "v")));
            if (i == 25) {
                writes.add(a.observe(first::add, later::addAll));
            }
        }
        writes.forEach(Waiting::result);
        assertThat(first).hasSize(1);
        List<String> before = first.get(0).members().get(0).node().entries().stream()
                .map(entry -> entry.key())
                .filter(key -> !ReservedKeys.isReserved(key))
                .toList();
        List<String> after = later.stream()
                .map(ClusterEvent.KeysChanged.class::cast)
                .flatMap(event -> event.changes().stream())
                .map(change -> change.key())
                .toList();
        assertThat(before).hasSize(27).doesNotContainAnyElementsOf(after);
        assertThat(after).hasSize(24);
    }

    @Test
    void keyListenersReceiveRemoteAndLocalKeysUntilCancelled() {
        GossipNode a = fixture.start("a");
        GossipNode b = fixture.start("b", a);
        List<String> received = new CopyOnWriteArrayList<>();
        Subscription subscription = Waiting.result(
                a.subscribe("x:", (key, value, owner) -> received.add(owner.nodeId() + " " + key + "=" + value)));
        Waiting.result(a.withState(state -> state.set("x:1", "mine")));
        Waiting.result(b.withState(state -> state.set("x:2", "yours")));
        Waiting.result(b.withState(state -> state.set("y:2", "unheard")));
        fixture.untilReads(a, b.self(), "y:2", Optional.of("unheard"));
        assertThat(received).containsExactly("a 1=mine", "b 2=yours");
        Waiting.result(subscription.cancel());
        Waiting.result(a.withState(state -> state.set("x:3", "late")));
        assertThat(received).hasSize(2);
    }

    @Test
    void reportsLiveNodesImmediatelyAndOnChange() {
        GossipNode a = fixture.start("a");
        List<List<NodeIdentity>> published = new CopyOnWriteArrayList<>();
        Waiting.until(fixture.vertx, () -> a.stats().map(stats -> stats.rounds() > 1));
        a.liveNodesHandler(nodes ->
                published.add(nodes.stream().map(node -> node.identity()).toList()));
        Waiting.until(fixture.vertx, () -> Future.succeededFuture(!published.isEmpty()));
        assertThat(published).containsExactly(List.of(a.self()));
        GossipNode b = fixture.start("b", a);
        Waiting.until(fixture.vertx, () -> Future.succeededFuture(published.contains(List.of(a.self(), b.self()))));
    }
}
