/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Copies;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a snapshot plus the later events equals the next snapshot, that versions never decrease, and that runs
 * are deterministic.
 */
@Tag("slow")
class EventStreamPropertyTest {
    static List<Long> randomSeeds() {
        Long given = Long.getLong("gossip.randomSeed");
        return given != null ? List.of(given) : List.of(11L, 12L, 13L, 14L, 15L, 16L, 17L, 18L);
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("randomSeeds")
    void aSnapshotPlusTheLaterEventsIsTheNextSnapshot(long randomSeed) {
        VirtualCluster cluster = new VirtualCluster(randomSeed);
        List<VirtualCluster.Node> nodes = startNodes(cluster);
        Map<VirtualCluster.Node, EventReplica> replicas = new HashMap<>();
        for (VirtualCluster.Node node : nodes) {
            replicas.put(node, new EventReplica(node.snapshot()));
            node.events.clear();
        }
        Random random = new Random(randomSeed);
        for (int step = 0; step < 400; step++) {
            act(cluster, nodes, random, step);
            for (VirtualCluster.Node node : nodes) {
                EventReplica replica = Objects.requireNonNull(replicas.get(node));
                node.events.forEach(replica::apply);
                node.events.clear();
                assertThat(replica.matches(node.snapshot()))
                        .as("random seed %d, step %d, node %s", randomSeed, step, node.identity())
                        .isTrue();
            }
        }
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("randomSeeds")
    void theSameInputsGiveTheSameOutputsBitForBit(long randomSeed) {
        assertThat(allEffects(randomSeed)).isEqualTo(allEffects(randomSeed));
    }

    /** While a member's keys arrive again after a reset, the table may have a value that the snapshot lacks. */
    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("randomSeeds")
    void theMemberTableFollowsTheEngine(long randomSeed) {
        VirtualCluster cluster = new VirtualCluster(randomSeed);
        List<VirtualCluster.Node> nodes = startNodes(cluster);
        VirtualCluster.Node observer = nodes.get(0);
        MemberTable table = new MemberTable(observer.identity(), id -> false, observer.with(Copies::of), 0);
        Random random = new Random(randomSeed);
        for (int step = 0; step < 400; step++) {
            Optional<String> zone = Optional.of("z" + step).filter(value -> random.nextBoolean());
            if (random.nextInt(5) == 0) {
                nodes.get(random.nextInt(nodes.size())).with(a -> a.setReserved(ReservedKeys.ZONE, zone));
            }
            act(cluster, nodes, random, step);
            table.apply(observer.events, 0);
            table.endRefills();
            observer.events.clear();
            List<MemberSnapshot> members = observer.snapshot().members();
            assertThat(table.members()).hasSameSizeAs(members);
            for (MemberSnapshot listed : members) {
                Member member = Objects.requireNonNull(table.find(listed.identity()));
                assertThat(member.isLive()).isEqualTo(listed.state() == MemberState.LIVE);
                if (listed.zone().isPresent() || member.copy().isSettled()) {
                    assertThat(Optional.ofNullable(member.announced(ReservedKeys.ZONE)))
                            .as("random seed %d, step %d", randomSeed, step)
                            .isEqualTo(listed.zone());
                }
            }
        }
    }

    private static List<String> allEffects(long randomSeed) {
        VirtualCluster cluster = new VirtualCluster(randomSeed);
        List<VirtualCluster.Node> nodes = startNodes(cluster);
        Random random = new Random(randomSeed);
        for (int step = 0; step < 200; step++) {
            act(cluster, nodes, random, step);
        }
        List<String> said = new ArrayList<>();
        for (VirtualCluster.Node node : nodes) {
            for (Effect effect : node.effects) {
                said.add(
                        effect instanceof Effect.Send send
                                ? send.target() + " " + send.purpose() + " "
                                        + java.util.HexFormat.of().formatHex(send.datagram())
                                : effect.toString());
            }
        }
        return said;
    }

    private static List<VirtualCluster.Node> startNodes(VirtualCluster cluster) {
        List<VirtualCluster.Node> nodes = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            nodes.add(cluster.start(
                    "n" + i,
                    1,
                    i,
                    Map.of("start", "" + i),
                    b -> b.tombstoneGrace(Duration.ofSeconds(2)).deadNodeGrace(Duration.ofSeconds(12)),
                    1,
                    2));
        }
        return nodes;
    }

    private static void act(VirtualCluster cluster, List<VirtualCluster.Node> nodes, Random random, int step) {
        VirtualCluster.Node node = nodes.get(random.nextInt(nodes.size()));
        String key = "k" + random.nextInt(6);
        switch (random.nextInt(9)) {
            case 0, 1 -> node.with(a -> a.set(key, "v" + random.nextInt(3)));
            case 2 -> node.with(a -> a.setWithTtl(key, "v" + random.nextInt(3)));
            case 3 -> node.with(a -> a.delete(key));
            case 4 -> node.with(a -> a.deleteAfterTtl(key));
            case 5 -> node.with(a -> a.touch(key));
            case 6 -> cluster.lose(random.nextInt(4) * 0.3);
            case 7 ->
                node.with(a -> {
                    a.deadNodes().forEach(a::remove);
                    return true;
                });
            case 8 -> {
                VirtualCluster.Node restrictLinks = nodes.get(step / 60 % nodes.size());
                cluster.links((from, to) -> !from.equals(restrictLinks.address) && !to.equals(restrictLinks.address));
            }
            default -> throw new AssertionError();
        }
        cluster.run(Duration.ofMillis(random.nextInt(400)));
    }
}
