/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxTestContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.slf4j.LoggerFactory;

/** The ways in which a test expects a failed assertion in a future, and similar ones in which it loses it. */
class ExpectedAssertionTest {
    private static final String MESSAGE = "broken invariant";

    private String text = "";
    private int count;

    private static Vertx vertx(TestCluster cluster) {
        return (cluster.members().isEmpty() ? TestClusterTest.start(cluster) : cluster.members())
                .get(0)
                .vertx();
    }

    private static Future<String> failing(TestCluster cluster) {
        return vertx(cluster).timer(1).map(fired -> fail(MESSAGE));
    }

    private static Future<String> failed(TestCluster cluster) {
        Future<String> future = failing(cluster);
        settle(cluster);
        return future;
    }

    private static void settle(TestCluster cluster) {
        cluster.runFor(ofSeconds(1));
    }

    /** Logs only the text, because the timeline would notice the error itself. */
    private static void log(Throwable failure) {
        LoggerFactory.getLogger("application").warn("Failed: {}", failure.toString());
    }

    @ClusterTest(members = 1)
    void assertsOnTheCause(TestCluster cluster) {
        assertThat(failed(cluster).cause()).hasMessage(MESSAGE);
    }

    @ClusterTest(members = 1)
    void assertsThatItFailed(TestCluster cluster) {
        assertTrue(failed(cluster).failed(), () -> "no failure");
    }

    @ClusterTest(members = 1)
    void assertsThatItDidNotSucceed(TestCluster cluster) {
        assertFalse(failed(cluster).succeeded());
    }

    @ClusterTest(members = 1)
    void assertsOnALocalVariable(TestCluster cluster) {
        boolean hasFailed = failed(cluster).failed();
        assertTrue(hasFailed);
    }

    @ClusterTest(members = 1)
    void assertsOnSeveralConditions(TestCluster cluster) {
        Future<?> future = failed(cluster);
        assertTrue(future.isComplete() && future.cause() != null);
    }

    @ClusterTest(members = 1)
    void assertsOnAllFutures(TestCluster cluster) {
        List<Future<?>> futures = List.of(failed(cluster), failed(cluster));
        assertThat(futures).allMatch(Future::failed);
    }

    @ClusterTest(members = 1)
    void failsOnASuccess(TestCluster cluster) {
        if (failed(cluster).succeeded()) {
            fail("no failure");
        }
    }

    @ClusterTest(members = 1)
    void throwsWithoutAFailure(TestCluster cluster) {
        if (!failed(cluster).failed()) {
            throw new AssertionError();
        }
    }

    @ClusterTest(members = 1)
    void waitsForAMethodReference(TestCluster cluster) {
        cluster.await(failing(cluster)::failed);
    }

    @ClusterTest(members = 1)
    void waitsForALambda(TestCluster cluster) {
        Future<?> future = failing(cluster);
        cluster.await(() -> future.failed(), ofSeconds(1));
    }

    @ClusterTest(members = 1)
    void checksAReference(TestCluster cluster) {
        AtomicReference<Throwable> error = new AtomicReference<>();
        failing(cluster).onFailure(error::set);
        cluster.await(() -> error.get() != null);
    }

    @ClusterTest(members = 1)
    void checksAList(TestCluster cluster) {
        List<Throwable> errors = new ArrayList<>();
        failing(cluster).onFailure(errors::add);
        settle(cluster);
        assertEquals(1, errors.size());
    }

    @ClusterTest(members = 1)
    void checksAnArray(TestCluster cluster) {
        Throwable[] error = new Throwable[1];
        failing(cluster).onComplete((result, failure) -> error[0] = failure);
        settle(cluster);
        assertTrue(error[0] instanceof AssertionError);
    }

    @ClusterTest(members = 1)
    void checksAMessageInAField(TestCluster cluster) {
        failing(cluster).onFailure(failure -> text = failure.toString());
        settle(cluster);
        assertTrue(text.contains("broken"));
    }

    @ClusterTest(members = 1)
    void assertsInOnFailure(TestCluster cluster) {
        failing(cluster).onFailure(failure -> assertEquals(MESSAGE, failure.getMessage()));
        settle(cluster);
    }

    @ClusterTest(members = 1)
    void assertsInOnComplete(TestCluster cluster) {
        failing(cluster).onComplete(outcome -> assertTrue(outcome.failed()));
        settle(cluster);
    }

    @ClusterTest(members = 1)
    void usesFailing(TestCluster cluster) {
        VertxTestContext context = new VertxTestContext();
        failing(cluster).onComplete(context.failing(failure -> context.completeNow()));
        cluster.await(context::completed);
    }

    @ClusterTest(members = 1)
    void usesFailingThenComplete(TestCluster cluster) {
        VertxTestContext context = new VertxTestContext();
        failing(cluster).onComplete(context.failingThenComplete());
        cluster.await(context::completed);
    }

    @ClusterTest(members = 1)
    void recoversWithNothing(TestCluster cluster) {
        cluster.await(failing(cluster).otherwiseEmpty());
    }

    @ClusterTest(members = 1)
    void recoversWithAValue(TestCluster cluster) {
        cluster.await(failing(cluster).otherwise("expected"));
    }

    @ClusterTest(members = 1)
    void recoversInCompose(TestCluster cluster) {
        cluster.await(failing(cluster).compose(result -> Future.failedFuture("no failure"), Future::succeededFuture));
    }

    @ClusterTest(members = 1)
    void recoversInAStage(TestCluster cluster) {
        cluster.await(failing(cluster)
                .toCompletionStage()
                .exceptionally(failure -> "expected")
                .toCompletableFuture()::isDone);
    }

    @ClusterTest(members = 1)
    void assertsOnAStage(TestCluster cluster) {
        CompletableFuture<?> stage = failed(cluster).toCompletionStage().toCompletableFuture();
        settle(cluster);
        assertThat(stage).isCompletedExceptionally();
    }

    @ClusterTest(members = 1)
    void assertsThatAStageThrows(TestCluster cluster) {
        CompletableFuture<?> stage = failed(cluster).toCompletionStage().toCompletableFuture();
        settle(cluster);
        assertThatThrownBy(() -> stage.join()).hasRootCauseMessage(MESSAGE);
    }

    @ClusterTest(members = 1)
    void catchesWhatAStageThrows(TestCluster cluster) {
        CompletableFuture<?> stage = failed(cluster).toCompletionStage().toCompletableFuture();
        settle(cluster);
        try {
            stage.join();
            fail("no failure");
        } catch (CompletionException expected) {
            log(expected);
        }
    }

    @ClusterTest(members = 1)
    void countsWithTheRemedy(TestCluster cluster) {
        cluster.awaitFailure(failing(cluster).onFailure(failure -> count++));
        assertEquals(1, count);
    }

    @ClusterTest(members = 1)
    void allocatesAfterABranch(TestCluster cluster) {
        Future<?> future = failed(cluster);
        if (count > 0) {
            settle(cluster);
        }
        assertThat(new AtomicReference<>(count > 0 ? null : future.cause())).doesNotHaveNullValue();
    }

    @ClusterTest(members = 1)
    void assertsOnHugeAndCyclicLists(TestCluster cluster) {
        Future<?> future = failed(cluster);
        List<Object> cyclic = new ArrayList<>();
        cyclic.addAll(Collections.nCopies(1000, cyclic));
        assertFalse(cyclic.isEmpty());
        assertFalse(Collections.nCopies(Integer.MAX_VALUE, "x").isEmpty());
        cluster.awaitFailure(future);
    }

    @ClusterTest(members = 1)
    void waitsForManyFutures(TestCluster cluster) {
        List<Future<?>> futures = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            futures.add(failing(cluster));
        }
        cluster.await(() -> futures.stream().allMatch(future -> future.failed()));
    }

    @ClusterTest(members = 1)
    void rulesOutASuccess(TestCluster cluster) {
        Future<?> future = failed(cluster);
        assertTrue(!future.succeeded() && future.failed(), "It is " + future);
    }

    static class Losing {
        private int count;

        @ClusterTest(members = 1)
        void waitsForEitherOutcome(TestCluster cluster) {
            Future<?> future = failed(cluster);
            cluster.await(() -> future.succeeded() || future.failed());
            cluster.await(() -> future.result() != null || future.cause() != null);
            assertTrue(future.failed() || future.succeeded());
        }

        @ClusterTest(members = 1)
        void checksAnotherElement(TestCluster cluster) {
            List<Future<?>> futures = List.of(failed(cluster), Future.succeededFuture());
            assertTrue(futures.get(1).succeeded());
        }

        @ClusterTest(members = 1)
        void mentionsItInAMessage(TestCluster cluster) {
            List<Throwable> errors = new ArrayList<>();
            failing(cluster).onFailure(errors::add);
            settle(cluster);
            assertEquals(0, count, "Errors: " + errors);
            assertEquals(0, count, () -> "Errors: " + errors);
        }

        @ClusterTest(members = 1)
        void assertsInAFirstStage(TestCluster cluster) {
            var _ = CompletableFuture.runAsync(() -> fail(MESSAGE), Runnable::run);
        }

        @ClusterTest(members = 1)
        void printsTheStack(TestCluster cluster) {
            failing(cluster).onFailure(Throwable::printStackTrace);
            settle(cluster);
            assertEquals(0, count);
        }

        @ClusterTest(members = 1)
        void logsInOnFailure(TestCluster cluster) {
            failing(cluster).onFailure(failure -> log(failure));
            settle(cluster);
            assertThat(cluster.timeline()).contains(MESSAGE);
        }

        @ClusterTest(members = 1)
        void logsBeforeAnotherAssertion(TestCluster cluster) {
            failing(cluster).onFailure(failure -> {
                log(failure);
                assertEquals(0, count);
            });
            settle(cluster);
        }

        @ClusterTest(members = 1)
        void logsInTheTestMethod(TestCluster cluster) {
            Future<?> future = failed(cluster);
            if (future.failed()) {
                log(future.cause());
            }
            assertEquals(0, count);
        }

        @ClusterTest(members = 1)
        void assertsOnlyOnASuccess(TestCluster cluster) {
            failing(cluster).onComplete(outcome -> {
                if (outcome.succeeded()) {
                    assertEquals("done", outcome.result());
                } else {
                    log(outcome.cause());
                }
            });
            settle(cluster);
        }

        @ClusterTest(members = 1)
        void skipsTheFailures(TestCluster cluster) {
            if (!failed(cluster).failed()) {
                count++;
            }
            assertEquals(0, count);
        }

        @ClusterTest(members = 1)
        void countsTheSuccesses(TestCluster cluster) {
            List<Future<?>> futures = List.of(failed(cluster), Future.succeededFuture());
            assertTrue(futures.stream().anyMatch(future -> future.succeeded()));
        }

        @ClusterTest(members = 1)
        void countsTheFailures(TestCluster cluster) {
            failing(cluster).onFailure(failure -> count++);
            settle(cluster);
            assertTrue(count < 10);
        }

        @ClusterTest(members = 1)
        void waitsOnlyForTheCompletion(TestCluster cluster) {
            Future<?> future = failing(cluster);
            cluster.await(future::isComplete);
            assertTrue(future.isComplete());
        }

        @ClusterTest(members = 1)
        void waitsOnlyForTheCompletionOfAStage(TestCluster cluster) {
            CompletableFuture<?> stage = failed(cluster).toCompletionStage().toCompletableFuture();
            settle(cluster);
            assertThat(stage).isDone();
        }

        @ClusterTest(members = 1)
        void checksAListTooEarly(TestCluster cluster) {
            List<Throwable> errors = new ArrayList<>();
            failing(cluster).onFailure(errors::add);
            assertThat(errors).isEmpty();
            settle(cluster);
            assertEquals(0, count);
        }

        @ClusterTest(members = 1)
        void checksAnotherFuture(TestCluster cluster) {
            failing(cluster);
            assertThat(failed(cluster).cause()).hasMessage(MESSAGE);
        }

        @ClusterTest(members = 1)
        void failsAPromiseThatNobodyAwaits(TestCluster cluster) {
            failing(cluster).onFailure(Promise.promise()::fail);
            settle(cluster);
            assertEquals(0, count);
        }

        @ClusterTest(members = 1)
        void failsAgainInRecover(TestCluster cluster) {
            failing(cluster)
                    .recover(failure -> Future.failedFuture(failure))
                    .onComplete(outcome -> assertEquals(0, count));
            settle(cluster);
        }

        @ClusterTest(members = 1)
        void ignoresItsTestContext(TestCluster cluster) {
            failing(cluster).onComplete(new VertxTestContext().succeedingThenComplete());
            settle(cluster);
        }

        @ClusterTest(members = 1)
        void assertsInAStageThatHasFailed(TestCluster cluster) {
            failing(cluster)
                    .toCompletionStage()
                    .whenComplete((result, failure) -> assertThat(failure).isNull());
            settle(cluster);
        }

        @ClusterTest(members = 1)
        void assertsInAStage(TestCluster cluster) {
            vertx(cluster).timer(1).toCompletionStage().thenRun(() -> fail(MESSAGE));
            settle(cluster);
        }
    }

    @Test
    void aTestThatLosesTheAssertionFailsWithTheRemedy() {
        TestExecutionSummary summary = Launch.run(Losing.class, Map.of());

        assertThat(summary.getTestsSucceededCount()).isZero();
        assertThat(summary.getFailures())
                .hasSize(21)
                .allSatisfy(failure -> assertThat(failure.getException())
                        .hasMessageContainingAll(MESSAGE, "cluster.awaitFailure(future)"));
    }
}
