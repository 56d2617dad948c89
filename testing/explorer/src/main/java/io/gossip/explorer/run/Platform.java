/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import io.gossip.junit.internal.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Holds back the steps of an {@linkplain io.gossip.explorer.scenario.Trait#ORDINARY ordinary} scenario until a careful platform would take them. */
final class Platform {
    /** The time between two faults. Without it, they would be one longer fault. */
    private static final long GAP_MILLIS = 5_000;

    /** The longest fault, and the time to get over it. */
    private static final long STALL_MILLIS = 140_000;

    private static final Duration POLL = ofMillis(20);

    private final Simulation simulation;
    private final Cluster cluster;
    private final Prober prober;
    private final History history;
    private final int size;

    /** The number of members before a crash whose replacement has not become ready yet; otherwise 0. */
    private int sizeBeforeCrash;

    Platform(Simulation simulation, Cluster cluster, Prober prober, History history, int size) {
        this.simulation = simulation;
        this.cluster = cluster;
        this.prober = prober;
        this.history = history;
        this.size = size;
    }

    /** Waits until a step may be taken, and returns false if it must be skipped. */
    boolean admits(Action action) {
        if (action.isStop()) {
            return awaitReady() && isComplete();
        }
        if (!action.isFault() && !action.isCrash()) {
            return true;
        }
        simulation.sleep(ofMillis(
                (long) Math.max(0, Math.max(firstReady(), cluster.faultsEnd()) + GAP_MILLIS - cluster.now())));
        if (action.isFault()) {
            return sizeBeforeCrash == 0 || (awaitReady() && isComplete());
        }
        boolean isAtRest = await(() -> cluster.running().stream().allMatch(prober::isInService)) && isComplete();
        if (isAtRest) {
            sizeBeforeCrash = staying().size();
        }
        return isAtRest;
    }

    /** Waits until all members that stay pass readiness, and returns whether they do. */
    boolean awaitReady() {
        boolean isReady = await(() -> staying().stream().allMatch(prober::isInService));
        if (isReady && isComplete()) {
            sizeBeforeCrash = 0;
        }
        return isReady;
    }

    private boolean await(BooleanSupplier condition) {
        double deadline = cluster.now() + STALL_MILLIS;
        restartFailed();
        while (!history.hasStalled && !condition.getAsBoolean()) {
            simulation.sleep(POLL);
            restartFailed();
            history.hasStalled = cluster.now() > deadline;
        }
        return !history.hasStalled;
    }

    private void restartFailed() {
        Map<Integer, Life> latest = new TreeMap<>();
        history.lives.forEach(life -> latest.put(life.member, life));
        latest.values().stream()
                .filter(life -> life.ending == Life.Ending.FAILED)
                .forEach(life -> cluster.start(life.member, false));
    }

    /** {@return when the initial members had started} A first start does not wait for the voters. */
    private double firstReady() {
        return history.dataLives().stream()
                .limit(size)
                .mapToDouble(life -> Math.min(life.ready, cluster.now()))
                .max()
                .orElse(0);
    }

    private boolean isComplete() {
        return staying().size() >= Math.max(size, sizeBeforeCrash);
    }

    private List<Application> staying() {
        return cluster.data().stream()
                .filter(application -> application.life().leaving == History.NEVER)
                .toList();
    }
}
