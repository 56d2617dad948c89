/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.simulator.law.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Feeds a {@link LawBook} with the events of three members, of which member 1 is the observer. */
final class CheckerFixture {
    static final NodeIdentity OBSERVER = identity("observer", 1);
    static final NodeIdentity OWNER = identity("owner", 2);
    static final NodeIdentity BYSTANDER = identity("bystander", 3);
    /** The only write of each member. */
    static final KeyMutation ENTRY = new KeyMutation("k", "v", 1, EntryStatus.SET);

    static final GossipConfig CONFIG = GossipConfig.builder(OBSERVER, "test").build();
    static final int DATAGRAM_BYTES = 1_400;

    final LawBook invariants;

    /** Starts all members. The observer lists the other two as live, and has not received their write. */
    CheckerFixture(Set<String> waived, Set<String> waivedWhereAffected) {
        invariants = new LawBook(3, 1, DATAGRAM_BYTES, 10, waived, waivedWhereAffected);
        start(2, OWNER, ENTRY);
        start(3, BYSTANDER, ENTRY);
        invariants.started(1, state(OBSERVER, 1, ENTRY), snapshot(state(OWNER, 0), state(BYSTANDER, 0)));
    }

    static NodeIdentity identity(String nodeId, int port) {
        return new NodeIdentity(nodeId, 1, GossipAddress.parse("127.0.0.1:" + port));
    }

    static NodeSnapshot state(NodeIdentity owner, long maxVersion, KeyMutation... entries) {
        return new NodeSnapshot(owner, 1, List.of(entries), maxVersion, 0);
    }

    /** {@return the observer's snapshot, with its own state and these copies} */
    static ClusterSnapshot snapshot(NodeSnapshot... copies) {
        List<MemberSnapshot> members = Stream.concat(Stream.of(state(OBSERVER, 1, ENTRY)), Stream.of(copies))
                .map(copy -> new MemberSnapshot(copy, MemberState.LIVE))
                .toList();
        return new ClusterSnapshot("test", OBSERVER, members, List.of());
    }

    /** {@return the statistics of a new engine that has these keys} */
    static EngineStats stats(Map<String, String> keys) {
        return Objects.requireNonNull(new Gossiper(CONFIG, keys, new Random(1), 0)
                .withState(ClusterAccess::stats, 0)
                .value());
    }

    static ClusterEvent update(NodeIdentity owner, long maxVersion, KeyMutation... entries) {
        return new ClusterEvent.KeysChanged(
                owner,
                false,
                maxVersion,
                0,
                Stream.of(entries).map(KeyChange::of).toList());
    }

    void start(int number, NodeIdentity member, KeyMutation entry) {
        NodeSnapshot own = state(member, entry.version(), entry);
        invariants.started(
                number,
                own,
                new ClusterSnapshot("test", member, List.of(new MemberSnapshot(own, MemberState.LIVE)), List.of()));
    }

    void observe(ClusterEvent... events) {
        Stream.of(events).forEach(event -> invariants.changed(1, OBSERVER, event));
    }

    /** Lets the observer process one datagram, which is forged if {@code sender} is null. */
    void receive(GossipAddress source, @Nullable NodeIdentity sender, ClusterEvent... events) {
        invariants.receiving(1, OBSERVER, source, sender);
        observe(events);
        invariants.stepped(1, CONFIG, 0, List.of());
    }

    void sample(NodeSnapshot... copies) {
        invariants.sampled(1, snapshot(copies), stats(Map.of()));
    }

    /** Starts a wait for the observer's write, and returns its id. */
    long await() {
        return invariants
                .awaits(snapshot(state(OWNER, 0), state(BYSTANDER, 0)), Duration.ofSeconds(1))
                .id();
    }

    List<String> violated() {
        return invariants.violations().stream().map(Violation::law).toList();
    }
}
