/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Runs a {@link Script} on members of either implementation, and simulates their clock and network. */
final class ScriptedCluster {
    /** The implementations that the members use. */
    enum Composition {
        ALL_RUST,
        ALL_JAVA,
        MIXED;

        boolean isRust(int member, int generation) {
            return switch (this) {
                case ALL_RUST -> true;
                case ALL_JAVA -> false;
                case MIXED -> (member + generation) % 2 == 0; // a restart switches the implementation
            };
        }
    }

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int FIRST_PORT = 7_000;
    private static final int MAX_ROUNDS_TO_AGREE = 300;
    private static final int MAX_DATAGRAMS_PER_ROUND = 10_000;
    private static final double LOSS = 0.1;

    private final Composition composition;
    private final InteropCluster cluster;
    private final Random random;
    private final VirtualMember[] members = new VirtualMember[Script.MEMBERS]; // null while dead
    private final int[] generations = new int[Script.MEMBERS];
    private final Deque<GossipPacket> inFlight = new ArrayDeque<>();
    private final List<Map<String, ObservedCluster.NodeState>> snapshots = new ArrayList<>();
    private Set<Integer> side = Set.of();

    ScriptedCluster(Composition composition, long randomSeed, InteropCluster cluster) {
        this.composition = composition;
        this.random = new Random(randomSeed);
        this.cluster = cluster;
        for (int i = 0; i < members.length; i++) {
            start(i);
        }
    }

    private void start(int member) {
        generations[member]++;
        PeerOptions options = new PeerOptions("m" + member, NetworkVariant.V0_IPV4)
                .port(FIRST_PORT + member)
                .generation(generations[member])
                .protocol(member % 2 == 0 ? ProtocolVersion.V0 : ProtocolVersion.V1)
                .interval(INTERVAL)
                .tombstoneGrace(INTERVAL.multipliedBy(Script.GRACE_ROUNDS))
                .keyValue("name", "m" + member)
                .seedNode(address(0))
                .seedNode(address(1));
        members[member] = composition.isRust(member, generations[member])
                ? cluster.virtualRust(options)
                : VirtualJava.start(options, new Random(random.nextLong()));
        inFlight.addAll(members[member].advance(Duration.ZERO, 1));
    }

    private static GossipAddress address(int member) {
        return GossipAddress.parse("127.0.0.1:" + (FIRST_PORT + member));
    }

    /**
     * Runs the script. Returns, for each checkpoint, every member's copy of every state, without heartbeats and without
     * the states of superseded generations.
     */
    List<Map<String, ObservedCluster.NodeState>> perform(List<Script.Action> script) {
        for (int i = 0; i < script.size(); i++) {
            try {
                perform(script.get(i));
            } catch (AssertionError failure) {
                throw new AssertionError(composition + ", act " + i + ": " + failure.getMessage(), failure);
            }
        }
        return snapshots;
    }

    private void perform(Script.Action action) {
        switch (action) {
            case Script.Write write -> perform(write, members[write.member()]);
            case Script.Rounds rounds -> {
                for (int i = 0; i < rounds.count(); i++) {
                    round(rounds.lossy() ? LOSS : 0);
                }
            }
            case Script.Partition partition -> side = partition.side();
            case Script.Heal _ -> side = Set.of();
            case Script.Kill kill -> {
                members[kill.member()].close();
                members[kill.member()] = null;
            }
            case Script.Restart restart -> start(restart.member());
            case Script.Checkpoint _ -> checkpoint();
        }
    }

    private static void perform(Script.Write write, InteropMember member) {
        switch (write.kind()) {
            case SET -> member.set(write.key(), write.value());
            case SET_WITH_TTL -> member.setWithTtl(write.key(), write.value());
            case DELETE -> member.delete(write.key());
            case DELETE_AFTER_TTL -> member.deleteAfterTtl(write.key());
        }
    }

    private void round(double loss) {
        for (VirtualMember member : running()) {
            inFlight.addAll(member.advance(INTERVAL, 1));
        }
        for (int delivered = 0; !inFlight.isEmpty(); delivered++) {
            assertThat(delivered).as("datagrams in a round").isLessThan(MAX_DATAGRAMS_PER_ROUND);
            GossipPacket packet = inFlight.remove();
            int from = packet.from().port() - FIRST_PORT;
            int to = packet.to().port() - FIRST_PORT;
            boolean arrives = side.contains(from) == side.contains(to) && members[to] != null;
            if (arrives && random.nextDouble() >= loss) {
                inFlight.addAll(members[to].receive(packet));
            }
        }
    }

    private List<VirtualMember> running() {
        List<VirtualMember> running = new ArrayList<>();
        for (VirtualMember member : members) {
            if (member != null) {
                running.add(member);
            }
        }
        return running;
    }

    private void checkpoint() {
        for (int i = 0; i < 3 * Script.GRACE_ROUNDS; i++) {
            round(0);
        }
        for (int i = 0; ; i++) {
            try {
                snapshots.add(agreedSnapshot());
                return;
            } catch (AssertionError disagreement) {
                if (i == MAX_ROUNDS_TO_AGREE) {
                    throw disagreement;
                }
                round(0);
            }
        }
    }

    private Map<String, ObservedCluster.NodeState> agreedSnapshot() {
        Map<NodeIdentity, ObservedCluster> views = new HashMap<>();
        running().forEach(member -> views.put(member.identity(), member.view()));
        Map<String, ObservedCluster.NodeState> states = new TreeMap<>();
        views.forEach((reader, view) -> {
            assertThat(view.live()).as("live to %s", reader).isEqualTo(views.keySet());
            view.members().forEach((member, known) -> {
                if (isLatest(member)) {
                    ObservedCluster.NodeState owner =
                            views.containsKey(member) ? views.get(member).of(member) : known;
                    assertThat(known.withoutHeartbeat())
                            .as("%s to %s", member, reader)
                            .isEqualTo(owner.withoutHeartbeat());
                    states.put(member + " to " + reader, known.withoutHeartbeat());
                }
            });
        });
        return states;
    }

    // Java members do not propagate superseded generations, so a new member may or may not list them.
    private boolean isLatest(NodeIdentity member) {
        return member.generation() == generations[member.gossipAddress().port() - FIRST_PORT];
    }
}
