/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import static io.gossip.simulator.internal.law.CheckerFixture.BYSTANDER;
import static io.gossip.simulator.internal.law.CheckerFixture.CONFIG;
import static io.gossip.simulator.internal.law.CheckerFixture.DATAGRAM_BYTES;
import static io.gossip.simulator.internal.law.CheckerFixture.ENTRY;
import static io.gossip.simulator.internal.law.CheckerFixture.OBSERVER;
import static io.gossip.simulator.internal.law.CheckerFixture.OWNER;
import static io.gossip.simulator.internal.law.CheckerFixture.snapshot;
import static io.gossip.simulator.internal.law.CheckerFixture.state;
import static io.gossip.simulator.internal.law.CheckerFixture.stats;
import static io.gossip.simulator.internal.law.CheckerFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Violates each invariant, and checks that exactly this invariant is reported. */
class InvariantViolationTest {
    /** These are violated in {@code SimulationTest}, {@code ExplorerTest} and {@code RolloutTest}. */
    private static final Set<String> TESTED_ELSEWHERE =
            Set.of(LawBook.TOTAL, LawBook.DETERMINISM, LawBook.EXACT_EVENTS, LawBook.IDLE_TRAFFIC);

    private static final String UNDELIVERABLE_VALUE = """
            network datagram-limit 1472
            at 3s write 1 large random:4000
            expect converged within 10s
            """;

    private final CheckerFixture fixture = new CheckerFixture(Set.of(), Set.of());
    private final LawBook invariants = fixture.invariants;

    static Stream<String> invariantNames() {
        return LawBook.names().stream().filter(name -> !TESTED_ELSEWHERE.contains(name));
    }

    @ParameterizedTest
    @MethodSource("invariantNames")
    void reportsAViolationOf(String invariant) {
        List<String> reported = switch (invariant) {
            case LawBook.AGREEMENT, LawBook.AGREEMENT_ON_KEYS, LawBook.NO_FALSE_DEATHS, LawBook.EXPECTATION ->
                violateInARun(invariant);
            default -> violateWithEvents(invariant);
        };

        // A difference in keys is reported as "agreement". The name "agreement-on-keys" exists for waivers.
        assertThat(reported).containsOnly(invariant.equals(LawBook.AGREEMENT_ON_KEYS) ? LawBook.AGREEMENT : invariant);
    }

    @Test
    void inventedMemberMayHaveAnEmptyStateButNoVersion() {
        NodeIdentity invented = CheckerFixture.identity("invented", 4);
        fixture.observe(
                new ClusterEvent.MemberJoined(invented),
                new ClusterEvent.KeysChanged(invented, true, 0, 0, List.of()),
                new ClusterEvent.MemberAlive(invented));
        assertThat(fixture.violated()).isEmpty();

        fixture.observe(update(invented, 1));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    private static List<String> violateInARun(String invariant) {
        return run(
                switch (invariant) {
                    case LawBook.AGREEMENT -> "at 0s partition 1 | 2\nexpect converged within 5s";
                    case LawBook.AGREEMENT_ON_KEYS -> UNDELIVERABLE_VALUE;
                    case LawBook.NO_FALSE_DEATHS -> "at 10s pause 2 for 60s\nexpect no-false-deaths";
                    default -> "at 1s expect 1 reads 2 color value red within 1s";
                });
    }

    private static List<String> run(String statements) {
        return Simulation.run(Scenario.parse("scenario test\nmembers 2\n" + statements)).violations().stream()
                .map(Violation::law)
                .toList();
    }

    private List<String> violateWithEvents(String invariant) {
        switch (invariant) {
            case LawBook.NO_MESSAGE_TO_SELF -> invariants.sent(OBSERVER, push(OBSERVER, 1));
            case LawBook.DATAGRAM_SIZE -> invariants.sent(OBSERVER, push(OWNER, DATAGRAM_BYTES + 1));
            case LawBook.BOUNDED_MEMORY -> exceedStateLimit();
            case LawBook.LIVE_MEMBERS_FIRST ->
                fixture.observe(new ClusterEvent.KeysChanged(OWNER, true, 0, 0, List.of()));
            case LawBook.OWN_STATE ->
                fixture.observe(update(OWNER, 1, new KeyMutation("k", "forged", 1, EntryStatus.SET)));
            case LawBook.NOTHING_OVERLOOKED -> {
                fixture.observe(update(OWNER, 1));
                fixture.sample(state(OWNER, 1), state(BYSTANDER, 0));
            }
            case LawBook.VERSIONS_NEVER_DECREASE -> fixture.observe(update(OWNER, 1, ENTRY), update(OWNER, 0));
            case LawBook.NO_RESURRECTION_OF_KEYS -> {
                ClusterEvent deletion = update(OWNER, 2, new KeyMutation("k", "", 2, EntryStatus.TOMBSTONE));
                invariants.changed(2, OWNER, deletion);
                fixture.observe(deletion, update(OWNER, 2, ENTRY));
            }
            case LawBook.NO_RESURRECTION_OF_MEMBERS -> {
                fixture.sample(state(OWNER, 0), state(BYSTANDER, 0));
                invariants.stopped(OWNER);
                fixture.observe(
                        new ClusterEvent.MemberRemoved(OWNER),
                        new ClusterEvent.MemberJoined(OWNER),
                        new ClusterEvent.MemberAlive(OWNER));
                fixture.sample(state(OWNER, 0), state(BYSTANDER, 0));
            }
            case LawBook.SNAPSHOT_PLUS_EVENTS -> fixture.sample(state(OWNER, 1, ENTRY), state(BYSTANDER, 0));
            case LawBook.PACED_PUSHES -> invariants.stepped(1, CONFIG, 0, List.of(push(OWNER, 1)));
            case LawBook.HEARTBEATS -> reportUncountedHeartbeats();
            case LawBook.GONE_STAYS_GONE -> {
                invariants.stopped(OWNER);
                invariants.processGone(1, OWNER, 0);
                invariants.stepped(1, CONFIG, 1, List.of(new Effect.Changed(new ClusterEvent.MemberAlive(OWNER))));
            }
            case LawBook.CONFIRMED_IS_KNOWN ->
                invariants.settled(new Effect.KnowledgeSettled(fixture.await(), Set.of()));
            default -> throw new AssertionError("add a case that violates " + invariant);
        }
        return fixture.violated();
    }

    private static Effect.Send push(NodeIdentity target, int bytes) {
        return new Effect.Send(
                new byte[bytes], target.gossipAddress(), Effect.Purpose.PUSH, EngineStats.DatagramType.ACK);
    }

    private void exceedStateLimit() {
        Map<String, String> keys = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            keys.put("key" + i, "x".repeat(30_000));
        }
        invariants.bounded(
                GossipConfig.builder(OBSERVER, "test").maxStateBytes(1 << 20).build(), stats(keys));
    }

    private void reportUncountedHeartbeats() {
        KeyMutation pushes = new KeyMutation(ReservedKeys.CAN, "push", 1, EntryStatus.SET);
        NodeSnapshot own = new NodeSnapshot(OBSERVER, 100, List.of(pushes), 1, 0);
        ClusterSnapshot alone =
                new ClusterSnapshot("test", OBSERVER, List.of(new MemberSnapshot(own, MemberState.LIVE)), List.of());
        invariants.started(1, own, alone);
        invariants.sampled(1, alone, stats(Map.of()));
    }

    @Test
    void reportsMoreListedMembersThanTheLimit() {
        LawBook limited = new LawBook(1, 1, DATAGRAM_BYTES, 0, Set.of(), Set.of());

        limited.sampled(1, snapshot(), stats(Map.of()));

        assertThat(limited.violations()).extracting(Violation::law).containsExactly(LawBook.BOUNDED_MEMORY);
    }

    @Test
    void acceptsCorrectBehaviour() {
        fixture.observe(update(OWNER, 1, ENTRY));
        invariants.sent(OBSERVER, push(BYSTANDER, DATAGRAM_BYTES));
        invariants.stepped(1, CONFIG, 0, List.of(push(BYSTANDER, DATAGRAM_BYTES)));
        fixture.sample(state(OWNER, 1, ENTRY), state(BYSTANDER, 0));

        assertThat(fixture.violated()).isEmpty();
    }

    @Test
    void onlyAWholeRunWaiverCoversKeysThatDifferWithoutAKnownLimit() {
        assertThat(run(UNDELIVERABLE_VALUE + "excuse agreement-on-keys")).isEmpty();
        assertThat(run(UNDELIVERABLE_VALUE + "excuse agreement-on-keys where-affected"))
                .containsExactly(LawBook.AGREEMENT);
    }
}
