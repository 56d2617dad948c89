/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.RandomFaultTest.Kind;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Injects one fault after the other. It never costs the Raft group its quorum for good, because no application could pass a test then.
 */
final class RandomFaults {
    /** Long enough for a healthy member to report the status of its group. */
    private static final Duration STATUS_TIME = Duration.ofMillis(10);

    private final SimulatedCluster cluster;
    private final Simulation simulation;
    private final List<Kind> kinds;
    private final SplittableRandom random;

    /** Counts the calls of {@link #end}, each of which cancels the steps that were scheduled before it. */
    private int round;

    private boolean isActive;
    private boolean hasBegun;
    private @Nullable Runnable undo;

    RandomFaults(SimulatedCluster cluster, List<Kind> kinds) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        this.kinds = kinds;
        this.random = simulation.random("faults");
    }

    /** {@return whether there has been a fault} */
    boolean hasBegun() {
        return hasBegun;
    }

    void begin() {
        if (!isActive) {
            isActive = true;
            prepareFault();
        }
    }

    void end() {
        isActive = false;
        round++;
        endFault();
    }

    private void prepareFault() {
        Future<Boolean> hasAllVoters = cluster.hasAllVoters();
        after(STATUS_TIME, () -> {
            Kind kind = kinds.get(random.nextInt(kinds.size()));
            List<SimulatedMember> running = cluster.running();
            boolean isSafe =
                    (kind != Kind.KILL && kind != Kind.STOP) || (hasAllVoters.succeeded() && hasAllVoters.result());
            if (running.isEmpty() || !isSafe) {
                rest();
                return;
            }
            hasBegun = true;
            undo = inject(kind, running.get(random.nextInt(running.size())));
            after(between(1_000, 15_000), () -> {
                endFault();
                rest();
            });
        });
    }

    private void rest() {
        after(between(1_000, 5_000), this::prepareFault);
    }

    /** {@return the action that ends the fault} */
    private Runnable inject(Kind kind, SimulatedMember member) {
        return switch (kind) {
            case KILL -> {
                member.kill();
                yield () -> restart(member);
            }
            case STOP -> {
                member.stop();
                yield () -> restart(member);
            }
            case PAUSE -> member.pause()::end;
            case PARTITION -> cluster.partition(member)::end;
            case LOSS -> member.losePackets(random.nextInt(5, 51))::end;
            case LATENCY -> member.delayPackets(between(10, 1_000))::end;
        };
    }

    private void endFault() {
        Runnable action = undo;
        undo = null;
        if (action != null) {
            action.run();
        }
    }

    private void restart(SimulatedMember member) {
        // As an event of its own, because the end of the simulation also fails a start.
        member.restart()
                .onFailure(failure -> simulation.after(
                        Duration.ZERO,
                        () -> simulation
                                .timeline()
                                .fail(new AssertionError(member + " has failed to restart: " + failure, failure))));
    }

    private void after(Duration delay, Runnable step) {
        int scheduledIn = round;
        simulation.after(delay, () -> {
            if (round == scheduledIn) {
                step.run();
            }
        });
    }

    private Duration between(long minMillis, long maxMillis) {
        return Duration.ofMillis(random.nextLong(minMillis, maxMillis + 1));
    }
}
