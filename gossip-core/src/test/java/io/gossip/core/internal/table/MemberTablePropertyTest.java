/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import static io.gossip.core.event.MemberState.DEAD;
import static io.gossip.core.event.MemberState.LEFT;
import static io.gossip.core.event.MemberState.LIVE;
import static io.gossip.core.internal.keys.ReservedKeys.GONE;
import static io.gossip.core.internal.keys.ReservedKeys.GROUP;
import static io.gossip.core.internal.keys.ReservedKeys.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the table with a slow model, among members that often share a node id or an address. */
@Tag("slow")
class MemberTablePropertyTest {
    private static final NodeIdentity SELF = new NodeIdentity("a", 2, GossipAddress.parse("127.0.0.1:1"));
    private static final List<String> KEYS = List.of(GONE, GROUP, ZONE);

    private record Answers(
            MemberState state,
            boolean isListed,
            boolean wasReplaced,
            boolean hasCertainlyEnded,
            boolean isProbablyGone,
            Map<String, String> announced,
            Set<NodeIdentity> reporters) {}

    /** The model's state of one member. */
    private final class Row {
        final NodeIdentity identity;
        final Map<String, String> keys = new TreeMap<>();
        MemberState state = DEAD;
        boolean isListed = true;
        boolean wasLive;
        boolean wasReplaced;
        boolean wasGone;

        Row(NodeIdentity identity) {
            this.identity = identity;
        }

        void setState(MemberState to) {
            state = to;
            if (to == LIVE && !wasLive) {
                arrivals.add(this);
            }
            wasLive |= to == LIVE;
            wasReplaced &= to != LIVE;
            wasGone &= to != LIVE;
        }
    }

    private final Map<NodeIdentity, Row> model = new TreeMap<>();
    private final List<Row> arrivals = new ArrayList<>();
    private final Set<String> seenVerdicts = new HashSet<>();
    private Random random = new Random(0);
    private long version;

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void aSnapshotAndEventsInAnyOrderGiveTheSameAnswers(long randomSeed) {
        random = new Random(randomSeed);
        for (int cluster = 0; cluster < 30; cluster++) {
            List<NodeIdentity> identities = newCluster();
            for (NodeIdentity identity : identities) {
                Row row = new Row(identity);
                row.setState(List.of(LIVE, DEAD, DEAD, LEFT).get(random.nextInt(4)));
                KEYS.stream()
                        .filter(key -> random.nextInt(3) == 0)
                        .forEach(key -> row.keys.put(key, value(key, identities)));
                model.put(identity, row);
            }
            Map<NodeIdentity, Answers> expected = endStep();

            MemberTable fromSnapshot = newTable();
            fromSnapshot.apply(snapshot(), 0);
            assertThat(answers(fromSnapshot)).isEqualTo(expected);

            for (int order = 0; order < 10; order++) {
                MemberTable fromEvents = newTable();
                List<List<ClusterEvent>> steps = shuffledSteps();
                steps.forEach(step -> fromEvents.apply(step, 0));
                assertThat(answers(fromEvents)).as("after %s", steps).isEqualTo(expected);
                fromEvents.apply(snapshot(), 0);
                assertThat(answers(fromEvents)).isEqualTo(expected);
            }
        }
        assertThat(seenVerdicts).containsExactlyInAnyOrder("live", "unreachable", "gone", "left", "replaced");
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void aConclusionLastsUntilTheMemberIsLive(long randomSeed) {
        random = new Random(randomSeed);
        for (int cluster = 0; cluster < 10; cluster++) {
            List<NodeIdentity> identities = newCluster();
            MemberTable table = newTable();
            for (int step = 0; step < 100; step++) {
                List<ClusterEvent> events = Stream.generate(() -> anyEvent(identities))
                        .limit(1 + random.nextInt(3))
                        .toList();
                table.apply(events, 0);
                assertThat(answers(table)).as("after %s", events).isEqualTo(endStep());
            }
        }
        assertThat(seenVerdicts).containsExactlyInAnyOrder("live", "unreachable", "gone", "left", "replaced");
    }

    private static boolean isGenerated(String nodeId) {
        return nodeId.startsWith("generated");
    }

    private static MemberTable newTable() {
        return new MemberTable(SELF, MemberTablePropertyTest::isGenerated, id -> Copy.WHOLE, 0);
    }

    /** Empties the model, and returns the identities of the other members. */
    private List<NodeIdentity> newCluster() {
        model.clear();
        model.computeIfAbsent(SELF, Row::new).setState(LIVE);
        List<String> ids = List.of("a", "b", "b/1@c", "", "generated-1", "generated-2");
        return Stream.generate(() -> new NodeIdentity(
                        ids.get(random.nextInt(ids.size())),
                        List.of(1L, 2L, 3L, -1L).get(random.nextInt(4)),
                        GossipAddress.parse("127.0.0.1:" + (1 + random.nextInt(4)))))
                .filter(identity -> !identity.equals(SELF))
                .distinct()
                .limit(2 + random.nextInt(8))
                .toList();
    }

    private String value(String key, List<NodeIdentity> identities) {
        return key.equals(GONE)
                ? Stream.generate(() -> identities.get(random.nextInt(identities.size())) + "")
                        .limit(random.nextInt(3))
                        .collect(Collectors.joining("\n"))
                : "value " + random.nextInt(100);
    }

    // ---- the model

    private Map<NodeIdentity, Answers> endStep() {
        Map<NodeIdentity, Answers> answers = new TreeMap<>();
        for (Row row : model.values()) {
            Set<NodeIdentity> reporters = new HashSet<>();
            boolean isDisplaced = false;
            for (Row other : model.values()) {
                boolean sameId = other.identity.nodeId().equals(row.identity.nodeId());
                boolean sameAddress = other.identity.gossipAddress().equals(row.identity.gossipAddress());
                boolean isLater = Long.compareUnsigned(other.identity.generation(), row.identity.generation()) > 0;
                if (other.isListed
                        && other.keys.getOrDefault(GONE, "").lines().anyMatch(row.identity.toString()::equals)) {
                    reporters.add(other.identity);
                }
                if (row.state != LIVE && other.state == LIVE) {
                    row.wasReplaced |= isLater && sameAddress && (sameId || isGenerated(row.identity.nodeId()));
                    row.wasGone |= isLater && (sameAddress || sameId);
                    isDisplaced |= (sameAddress || sameId)
                            && (other.identity.equals(SELF) || arrivals.indexOf(other) > arrivals.indexOf(row));
                }
                isDisplaced |= !row.wasLive && other.isListed && isLater && sameAddress;
            }
            row.wasGone |= row.state != LIVE
                    && model.values().stream()
                            .anyMatch(author -> author.state == LIVE && reporters.contains(author.identity));
            boolean hasEnded = row.state == LEFT || row.wasReplaced;
            boolean isGone = hasEnded || !row.isListed || row.wasGone || isDisplaced;
            answers.put(
                    row.identity,
                    new Answers(
                            row.state,
                            row.isListed,
                            row.wasReplaced,
                            hasEnded,
                            isGone,
                            new TreeMap<>(row.keys),
                            reporters));
            String verdict = row.wasReplaced ? "replaced" : hasEnded ? "left" : isGone ? "gone" : "unreachable";
            seenVerdicts.add(row.state == LIVE ? "live" : verdict);
        }
        return answers;
    }

    private static Map<NodeIdentity, Answers> answers(MemberTable table) {
        List<Member> all = table.remembered().toList();
        List<Member> listed = all.stream().filter(Member::isListed).toList();
        assertThat(all.stream().map(Member::identity).toList()).isSorted().doesNotHaveDuplicates();
        assertThat(table.members()).isEqualTo(listed);
        assertThat(table.isAlone()).isEqualTo(table.others(true).noneMatch(Member::isLive));
        Map<NodeIdentity, Answers> answers = new TreeMap<>();
        for (Member member : all) {
            GossipAddress address = member.identity().gossipAddress();
            assertThat(table.named(member.identity().toString())).isSameAs(member);
            assertThat(table.find(member.identity())).isSameAs(member.isListed() ? member : null);
            assertThat(table.at(address).collect(Collectors.toSet()))
                    .isEqualTo(listed.stream()
                            .filter(other -> other.identity().gossipAddress().equals(address))
                            .collect(Collectors.toSet()));
            Map<String, String> announced = new TreeMap<>();
            KEYS.forEach(key -> announced.computeIfAbsent(key, member::announced));
            answers.put(
                    member.identity(),
                    new Answers(
                            member.isLive() ? LIVE : member.hasLeft() ? LEFT : DEAD,
                            member.isListed(),
                            member.wasReplaced(),
                            member.hasCertainlyEnded(),
                            member.isProbablyGone(),
                            announced,
                            table.reportersOf(member).map(Member::identity).collect(Collectors.toSet())));
        }
        return answers;
    }

    // ---- ways to reach the state of the model

    private ClusterSnapshot snapshot() {
        List<MemberSnapshot> members = new ArrayList<>();
        for (Row row : model.values()) {
            List<KeyMutation> entries = KEYS.stream()
                    .map(key -> new KeyMutation(
                            key,
                            row.keys.getOrDefault(key, ""),
                            ++version,
                            row.keys.containsKey(key) ? EntryStatus.SET : EntryStatus.TOMBSTONE))
                    .toList();
            members.add(new MemberSnapshot(new NodeSnapshot(row.identity, 1, entries, version, 0), row.state));
        }
        return new ClusterSnapshot("cluster", SELF, members, List.of());
    }

    /**
     * Each member takes detours to its state. They leave out evidence that the final state lacks, such as a successor
     * that is live only for a while, because the table remembers what follows from that.
     */
    private List<List<ClusterEvent>> shuffledSteps() {
        List<List<ClusterEvent>> scripts = new ArrayList<>();
        for (Row row : model.values()) {
            NodeIdentity member = row.identity;
            if (!member.equals(SELF)) {
                List<ClusterEvent> script = new ArrayList<>(List.of(new ClusterEvent.MemberJoined(member)));
                if (random.nextInt(4) == 0) {
                    script.add(keys(member, false, 0, Map.of(GROUP, "before the removal")));
                    script.add(new ClusterEvent.MemberRemoved(member));
                    script.add(new ClusterEvent.MemberJoined(member));
                }
                script.addAll(interleave(List.of(stateEvents(row), keyEvents(row))));
                scripts.add(script);
            }
        }
        List<ClusterEvent> events = interleave(scripts);
        List<List<ClusterEvent>> steps = new ArrayList<>();
        for (int from = 0, to; from < events.size(); from = to) {
            to = Math.min(events.size(), from + 1 + random.nextInt(4));
            steps.add(events.subList(from, to));
        }
        return steps;
    }

    private List<ClusterEvent> stateEvents(Row row) {
        List<ClusterEvent> events = new ArrayList<>();
        if (random.nextBoolean()) {
            events.add(stateEvent(row.identity, row.state == LIVE ? LIVE : LEFT));
            events.add(stateEvent(row.identity, DEAD));
        }
        if (row.state != DEAD) {
            events.add(stateEvent(row.identity, row.state));
        }
        return events;
    }

    private List<ClusterEvent> keyEvents(Row row) {
        List<ClusterEvent> events = new ArrayList<>();
        long lastGcVersion = 0;
        if (random.nextBoolean()) {
            events.add(keys(row.identity, false, 0, Map.of(GROUP, "outdated", ZONE, "outdated")));
            switch (random.nextInt(3)) {
                case 0 -> events.add(keys(row.identity, true, 0, Map.of())); // a revoked signer
                case 1 -> events.add(new ClusterEvent.KeysChanged(row.identity, true, 0, 0, List.of())); // an eviction
                default -> {
                    lastGcVersion = ++version;
                    events.add(new ClusterEvent.KeysChanged(row.identity, true, 0, lastGcVersion, List.of()));
                }
            }
        }
        for (Map.Entry<String, String> key : row.keys.entrySet()) {
            events.add(keys(row.identity, false, lastGcVersion, Map.of(key.getKey(), key.getValue())));
        }
        events.add(keys(row.identity, false, lastGcVersion, Map.of("application", "")));
        return events;
    }

    private List<ClusterEvent> interleave(List<List<ClusterEvent>> scripts) {
        List<Deque<ClusterEvent>> open = new ArrayList<>();
        scripts.forEach(script -> open.add(new ArrayDeque<>(script)));
        List<ClusterEvent> events = new ArrayList<>();
        for (open.removeIf(Deque::isEmpty); !open.isEmpty(); open.removeIf(Deque::isEmpty)) {
            events.add(open.get(random.nextInt(open.size())).remove());
        }
        return events;
    }

    /** Applies a random valid event to the model, and returns it. */
    private ClusterEvent anyEvent(List<NodeIdentity> identities) {
        NodeIdentity member = identities.get(random.nextInt(identities.size()));
        Row row = model.get(member);
        if (row == null || !row.isListed) {
            model.put(member, new Row(member));
            return new ClusterEvent.MemberJoined(member);
        }
        String key = KEYS.get(random.nextInt(KEYS.size()));
        int choice = random.nextInt(10);
        if (choice < 2) {
            String value = value(key, identities);
            row.keys.put(key, value);
            return keys(member, false, 0, Map.of(key, value));
        } else if (choice == 2) {
            row.keys.remove(key);
            KeyChange deleted = new KeyChange(key, "", ++version, KeyChange.Kind.DELETED);
            return new ClusterEvent.KeysChanged(member, false, version, 0, List.of(deleted));
        } else if (choice == 3) {
            row.keys.clear();
            return keys(member, true, 0, random.nextBoolean() ? Map.of() : Map.of("application", ""));
        } else if (choice == 4 && row.state != LIVE) {
            row.isListed = false;
            return new ClusterEvent.MemberRemoved(member);
        }
        row.setState(row.state != DEAD ? List.of(DEAD, DEAD, LEFT).get(random.nextInt(3)) : choice < 9 ? LIVE : LEFT);
        return stateEvent(member, row.state);
    }

    private static ClusterEvent stateEvent(NodeIdentity member, MemberState state) {
        return switch (state) {
            case LIVE -> new ClusterEvent.MemberAlive(member);
            case DEAD -> new ClusterEvent.MemberDead(member);
            case LEFT -> new ClusterEvent.MemberLeft(member);
        };
    }

    private ClusterEvent keys(NodeIdentity member, boolean reset, long lastGcVersion, Map<String, String> values) {
        List<KeyChange> changes = new ArrayList<>();
        new TreeMap<>(values)
                .forEach((key, value) -> changes.add(new KeyChange(key, value, ++version, KeyChange.Kind.SET)));
        return new ClusterEvent.KeysChanged(member, reset, ++version, lastGcVersion, changes);
    }
}
