/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Cluster;
import io.gossip.testkit.RandomSeed;
import io.gossip.transport.GossipNodeOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Four members under load, of which one or two are killed, frozen, restarted or partitioned in each round. After the
 * fault, and again after its repair, no request may go to an absent member, and each present member must get its share.
 */
@Tag("long")
class RandomKillsIT {
    private static final List<String> NODE_IDS = List.of("a", "b", "c", "d");
    private static final int SHARE = 3;
    private static final double PHI_THRESHOLD = GossipNodeOptions.DEFAULT_PHI_THRESHOLD;
    private static final int ROUNDS = Integer.getInteger("gossip.killRounds", 4);

    /** A member that receives no gossip suspects its own network, and takes up to this many detection timeouts. */
    private static final int LOCAL_HEALTH_FACTOR = 4;

    /** The margin for a busy machine, in addition to the time that the failure detector may take. */
    private static final Duration MARGIN = Duration.ofSeconds(Integer.getInteger("gossip.killSeconds", 60));

    private static final Duration PAUSE = Duration.ofMillis(20);

    private enum Fault {
        KILL,
        FREEZE,
        RESTART,
        PARTITION
    }

    private final Map<String, BusProcessHandle> members = new ConcurrentHashMap<>();
    private final Cluster<BusProcessHandle> cluster = new Cluster<>("process", "random-kills");
    private final UdpRelay relay;

    RandomKillsIT() throws IOException {
        relay = new UdpRelay(NODE_IDS);
    }

    @AfterEach
    void stopAll() throws IOException {
        cluster.close();
        relay.close();
    }

    @Test
    void routesRequestsOnlyToPresentMembers() {
        Random random = new Random(RandomSeed.get());
        cluster.report("logs in " + cluster.directory());
        start(NODE_IDS);
        awaitShares(NODE_IDS, Duration.ZERO);

        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        List<String> nodeIds = new ArrayList<>(NODE_IDS);
        for (int round = 0; round < ROUNDS; round++) {
            if (round % faults.size() == 0) {
                Collections.shuffle(faults, random);
            }
            Collections.shuffle(nodeIds, random);
            int victims = 1 + random.nextInt(2);
            injectAndRepair(
                    faults.get(round % faults.size()),
                    nodeIds.subList(0, victims),
                    nodeIds.subList(victims, nodeIds.size()));
        }
    }

    private void injectAndRepair(Fault fault, List<String> victims, List<String> others) {
        Duration detectionTimeout = Collections.max(members.values().stream()
                .map(BusProcessHandle::detectionTimeout)
                .toList());
        Duration detection = detectionTimeout.multipliedBy(LOCAL_HEALTH_FACTOR);
        Duration took = switch (fault) {
            case KILL, RESTART -> {
                victims.stream()
                        .map(this::member)
                        .forEach(fault == Fault.KILL ? BusProcessHandle::kill : BusProcessHandle::leave);
                Duration seen = awaitShares(others, Duration.ZERO);
                start(victims);
                yield seen;
            }
            case FREEZE -> {
                victims.forEach(victim -> member(victim).freeze());
                Duration seen = awaitShares(others, detection);
                victims.forEach(victim -> member(victim).resume());
                yield seen;
            }
            case PARTITION -> {
                relay.partition(Set.copyOf(victims));
                Duration seen = awaitShares(others, detection);
                Duration seenByVictims = awaitShares(victims, detection.minus(seen));
                relay.heal();
                yield seen.plus(seenByVictims);
            }
        };
        System.out.printf(
                "%s of %d: seen after %d ms, detection timeout %d ms, all back after %d ms%n",
                fault,
                victims.size(),
                took.toMillis(),
                detectionTimeout.toMillis(),
                awaitShares(NODE_IDS, Duration.ZERO).toMillis());
    }

    private BusProcessHandle member(String nodeId) {
        return Objects.requireNonNull(members.get(nodeId));
    }

    private void start(List<String> nodeIds) {
        nodeIds.parallelStream()
                .forEach(nodeId -> members.put(nodeId, BusProcessHandle.start(cluster, nodeId, relay, PHI_THRESHOLD)));
    }

    /** Waits until the requests of each given member reach exactly the given members, in equal shares. */
    private Duration awaitShares(List<String> nodeIds, Duration detection) {
        long begin = System.nanoTime();
        Map<String, Integer> shares = new TreeMap<>();
        nodeIds.forEach(nodeId -> shares.put(member(nodeId).name(), SHARE));
        Set<String> waiting = new HashSet<>(nodeIds);
        while (!waiting.isEmpty()) {
            for (String nodeId : List.copyOf(waiting)) {
                String responders = member(nodeId).ask(SHARE * nodeIds.size());
                if (responders.equals(shares.toString())) {
                    waiting.remove(nodeId);
                } else {
                    assertThat(Duration.ofNanos(System.nanoTime() - begin))
                            .as("time until requests of %s, answered by %s, reach %s", nodeId, responders, shares)
                            .isLessThan(detection.plus(MARGIN));
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
