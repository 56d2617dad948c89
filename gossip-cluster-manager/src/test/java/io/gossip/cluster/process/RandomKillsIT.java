/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

/**
 * Four members under load, of which one or two are killed, frozen, restarted or cut off in each round. After that, and after they are
 * back, no request of anybody goes to a member that is not there, and each one that is there gets its share.
 */
class RandomKillsIT {
    private static final List<String> NODE_IDS = List.of("a", "b", "c", "d");
    private static final int SHARE = 3;
    private static final int ROUNDS = Integer.getInteger("gossip.killRounds", 4);

    /** Who hears nobody suspects itself first, and takes up to so many detection timeouts. */
    private static final int SELF_DOUBT = 4;

    /** For a busy machine, beyond the time that the failure detector may take. */
    private static final Duration LEEWAY = Duration.ofSeconds(Integer.getInteger("gossip.killSeconds", 60));

    private static final Duration PAUSE = Duration.ofMillis(20);

    private enum Fault {
        KILL,
        FREEZE,
        RESTART,
        CUT
    }

    private final Map<String, BusMember> members = new ConcurrentHashMap<>();
    private final Relay relay;

    RandomKillsIT() throws IOException {
        relay = new Relay(NODE_IDS);
    }

    @AfterEach
    void endAll() throws IOException {
        members.values().forEach(BusMember::kill);
        relay.close();
    }

    @Test
    void noMessageGoesToWhoIsNotThere() {
        long randomSeed = Long.getLong("gossip.randomSeed", new Random().nextLong());
        System.out.println("random seed " + randomSeed);
        Random random = new Random(randomSeed);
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
            suffer(
                    faults.get(round % faults.size()),
                    nodeIds.subList(0, victims),
                    nodeIds.subList(victims, nodeIds.size()));
        }
    }

    private void suffer(Fault fault, List<String> victims, List<String> others) {
        Duration patience = Collections.max(
                members.values().stream().map(BusMember::patience).toList());
        Duration detection = patience.multipliedBy(SELF_DOUBT);
        Duration took = switch (fault) {
            case KILL, RESTART -> {
                victims.stream().map(this::member).forEach(fault == Fault.KILL ? BusMember::kill : BusMember::leave);
                Duration seen = awaitShares(others, Duration.ZERO);
                start(victims);
                yield seen;
            }
            case FREEZE -> {
                victims.forEach(victim -> member(victim).freeze());
                Duration seen = awaitShares(others, detection);
                victims.forEach(victim -> member(victim).thaw());
                yield seen;
            }
            case CUT -> {
                relay.cutOff(Set.copyOf(victims));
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
                patience.toMillis(),
                awaitShares(NODE_IDS, Duration.ZERO).toMillis());
    }

    private BusMember member(String nodeId) {
        return Objects.requireNonNull(members.get(nodeId));
    }

    private void start(List<String> nodeIds) {
        nodeIds.parallelStream().forEach(nodeId -> members.put(nodeId, BusMember.start(nodeId, relay)));
    }

    /** Waits until the requests of each of these reach all of them in equal shares, and nobody else. */
    private Duration awaitShares(List<String> nodeIds, Duration detection) {
        long begin = System.nanoTime();
        Map<String, Integer> shares = new TreeMap<>();
        nodeIds.forEach(nodeId -> shares.put(member(nodeId).name(), SHARE));
        Set<String> waiting = new HashSet<>(nodeIds);
        while (!waiting.isEmpty()) {
            for (String nodeId : List.copyOf(waiting)) {
                String answered = member(nodeId).ask(SHARE * nodeIds.size());
                if (answered.equals(shares.toString())) {
                    waiting.remove(nodeId);
                } else {
                    assertThat(Duration.ofNanos(System.nanoTime() - begin))
                            .as("time until requests of %s, answered by %s, reach %s", nodeId, answered, shares)
                            .isLessThan(detection.plus(LEEWAY));
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
