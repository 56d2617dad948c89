/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that code which would hang a run, or make it unrepeatable, fails it instead. */
class SimulationTest {
    private interface Task {
        void run(Simulation simulation, Vertx vertx) throws InterruptedException;
    }

    private static void runInMember(Task task) {
        Simulation.run(1, simulation -> {
            Member member = simulation.addHost("a").startNode(new GossipNodeOptions());
            simulation.await(member.ready());
            simulation.await(member.call(vertx -> vertx.executeBlocking(() -> {
                task.run(simulation, vertx);
                return true;
            })));
        });
    }

    private static void waitForEver() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @Test
    @Tag("slow")
    void aTaskThatWaitsFailsTheRunWithItsStack() {
        assertThatThrownBy(() -> runInMember((simulation, vertx) -> waitForEver()))
                .isInstanceOf(BlockedTaskException.class)
                .hasStackTraceContaining("waitForEver");
    }

    @Test
    void aTaskMaySleepBriefly() {
        AtomicBoolean hasWoken = new AtomicBoolean();
        runInMember((simulation, vertx) -> {
            TimeUnit.MILLISECONDS.sleep(300);
            hasWoken.set(true);
        });
        assertThat(hasWoken).isTrue();
    }

    @Test
    @Tag("slow")
    void aTaskThatSleepsFailsTheRunAndTheNextRunWorks() {
        assertThatThrownBy(() -> runInMember((simulation, vertx) -> TimeUnit.DAYS.sleep(1)))
                .isInstanceOf(BlockedTaskException.class);

        AtomicBoolean isWorker = new AtomicBoolean();
        runInMember((simulation, vertx) -> isWorker.set(Context.isOnWorkerThread()));
        assertThat(isWorker).isTrue();
    }

    @Test
    void aCallFromAnotherThreadFailsTheRun() {
        assertThatThrownBy(() -> Simulation.run(1, simulation -> {
                    Member member = simulation.addHost("a").startNode(new GossipNodeOptions());
                    simulation.await(member.ready());
                    Context context =
                            simulation.await(member.call(vertx -> Future.succeededFuture(vertx.getOrCreateContext())));

                    CompletableFuture.runAsync(() -> context.runOnContext(now -> {}))
                            .handle((done, swallowed) -> true)
                            .join();
                }))
                .isExactlyInstanceOf(IllegalStateException.class)
                .hasStackTraceContaining("runOnContext");
    }

    @Test
    void aMemberCannotAdvanceTheTime() {
        assertThatThrownBy(() -> runInMember((simulation, vertx) -> simulation.sleep(ofSeconds(1))))
                .hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void aFailedAssertionInAHandlerFailsTheRun() {
        assertThatThrownBy(() -> runInMember((simulation, vertx) -> vertx.runOnContext(
                        now -> assertThat(vertx.isClustered()).isTrue())))
                .isInstanceOf(AssertionError.class)
                .hasCauseInstanceOf(AssertionError.class);
    }

    @Test
    void waitingInVainFailsWithTheTimeline() {
        assertThatThrownBy(() -> Simulation.run(1, simulation -> {
                    simulation.timeline().note("a clue");
                    simulation.await(() -> false);
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("a clue");
    }
}
