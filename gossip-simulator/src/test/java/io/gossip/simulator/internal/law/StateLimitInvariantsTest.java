/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that the checkers for eviction and for incomplete copies report violations. */
class StateLimitInvariantsTest {
    private static final NodeIdentity SELF = new NodeIdentity("self", 1, GossipAddress.parse("127.0.0.1:1"));
    private static final NodeIdentity OTHER = new NodeIdentity("other", 1, GossipAddress.parse("127.0.0.1:2"));
    private static final KeyMutation ENTRY = new KeyMutation("k", "v", 1, EntryStatus.SET);
    private static final NodeSnapshot COPY = new NodeSnapshot(OTHER, 1, List.of(ENTRY), 1, 0);
    private static final GossipConfig CONFIG =
            GossipConfig.builder(SELF, "test").build();
    private static final ClusterEvent EVICTION = new ClusterEvent.KeysChanged(OTHER, true, 0, 0, List.of());
    private static final ClusterEvent FETCH =
            new ClusterEvent.KeysChanged(OTHER, false, 1, 0, List.of(KeyChange.of(ENTRY)));

    private final LawBook invariants = new LawBook(2, 1, 65_507, 10, Set.of(), Set.of());

    @Test
    void acceptsAnEvictionOfADeadMemberAndItsReturn() {
        start(COPY, MemberState.DEAD);
        List.of(EVICTION, new ClusterEvent.MemberAlive(OTHER), FETCH)
                .forEach(event -> invariants.changed(1, SELF, event));
        assertThat(invariants.violations()).isEmpty();
    }

    @Test
    void rejectsAnEvictionOfALiveMember() {
        start(COPY, MemberState.LIVE);
        invariants.changed(1, SELF, EVICTION);
        assertViolated(LawBook.LIVE_MEMBERS_FIRST);
    }

    @Test
    void rejectsFetchingAnEvictedMemberThatIsStillDead() {
        start(COPY, MemberState.DEAD);
        List.of(EVICTION, FETCH).forEach(event -> invariants.changed(1, SELF, event));
        assertViolated(LawBook.LIVE_MEMBERS_FIRST);
    }

    @Test
    void rejectsAFailedWriteWhileDeadKeysAreHeld() {
        invariants.rejectedWrite(CONFIG, start(COPY, MemberState.DEAD));
        assertViolated(LawBook.LIVE_MEMBERS_FIRST);
    }

    @Test
    void rejectsAVersionWhoseKeyIsNotStored() {
        EngineStats stats = Objects.requireNonNull(new Gossiper(CONFIG, Map.of(), new Random(1), 0)
                .withState(ClusterAccess::stats, 0)
                .value());
        invariants.sampled(1, start(new NodeSnapshot(OTHER, 1, List.of(), 1, 0), MemberState.LIVE), stats);
        assertViolated(LawBook.NOTHING_OVERLOOKED);
    }

    private ClusterSnapshot start(NodeSnapshot copy, MemberState state) {
        NodeSnapshot own = new NodeSnapshot(SELF, 1, List.of(), 0, 0);
        List<MemberSnapshot> members =
                List.of(new MemberSnapshot(copy, state), new MemberSnapshot(own, MemberState.LIVE));
        ClusterSnapshot snapshot = new ClusterSnapshot("test", SELF, members, List.of());
        invariants.started(2, COPY, new ClusterSnapshot("test", OTHER, List.of(), List.of()));
        invariants.started(1, own, snapshot);
        return snapshot;
    }

    private void assertViolated(String invariant) {
        assertThat(invariants.violations()).extracting(Violation::law).containsExactly(invariant);
    }
}
