/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit;

import static io.gossip.junit.TestClusterTest.start;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the nested classes as a build tool would, and checks what it is told. */
class ExtensionTest {
    private static Throwable failureOf(Class<?> tests) {
        TestExecutionSummary summary = Launch.run(tests, Map.of());
        assertThat(summary.getFailures()).hasSize(1);
        return summary.getFailures().get(0).getException();
    }

    static class Throwing {
        @ClusterTest(seed = 4711, members = 2)
        void test(TestCluster cluster) throws IOException {
            cluster.partition(start(cluster).get(0));
            throw new IOException("broken");
        }
    }

    @Test
    void aFailureNamesTheSeedAndShowsFaultsAndLogsAndLeavesNoThread() {
        failureOf(Throwing.class); // the first simulation loads an agent, which starts the JVM's attach listener
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        Throwable failure = failureOf(Throwing.class);

        assertThat(failure).hasMessageContainingAll("broken", "-Dgossip.junit.seed=4711");
        assertThat(failure).hasCauseInstanceOf(IOException.class);
        assertThat(failure.getSuppressed()[0])
                .hasMessageContainingAll("-- partition [member-1]", "member-2#1 INFO")
                .hasMessageNotContaining("has ended");
        Waiting.until(
                () -> before.containsAll(Thread.getAllStackTraces().keySet()),
                () -> "threads: " + Thread.getAllStackTraces().keySet());
    }

    static class AssertingInAHandler {
        @ClusterTest(members = 1)
        void test(TestCluster cluster) {
            start(cluster).get(0).vertx().setTimer(1, timer -> assertThat(timer).isNegative());
            cluster.await(() -> false);
        }
    }

    @Test
    void aFailedAssertionInAHandlerEndsTheWait() {
        assertThat(failureOf(AssertingInAHandler.class)).hasMessageContaining("failed in member-1#1");
    }

    static class ThrowingInAHandler {
        @ClusterTest(members = 1)
        void test(TestCluster cluster) {
            start(cluster).get(0).vertx().setTimer(1, timer -> brokenHandler());
            cluster.await(() -> false, ofSeconds(1));
        }

        private static void brokenHandler() {
            throw new IllegalStateException();
        }
    }

    @Test
    void theTimelineOfAFailureShowsWhereAHandlerHasThrown() {
        assertThat(failureOf(ThrowingInAHandler.class).getSuppressed()[0]).hasMessageContaining("brokenHandler(");
    }

    static class CallingAwait {
        @ClusterTest(members = 1)
        void test(TestCluster cluster) {
            start(cluster).get(0).vertx().timer(1).await();
        }
    }

    @Test
    void theAwaitOfAFutureFailsWithAdvice() {
        assertThat(failureOf(CallingAwait.class)).hasMessageContaining("cluster.await(future)");
    }

    static class Blocking {
        @ClusterTest(members = 1)
        void test(TestCluster cluster) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Test
    @Tag("slow")
    void aTestThatWaitsInRealTimeFailsWithAdvice() {
        assertThat(failureOf(Blocking.class)).hasMessageContaining("runFor").hasStackTraceContaining("CountDownLatch");
    }

    static class Assuming {
        @ClusterTest
        void test(TestCluster cluster) {
            assumeTrue(false);
        }
    }

    @Test
    void aFailedAssumptionAbortsTheTest() {
        assertThat(Launch.run(Assuming.class, Map.of()).getTestsAbortedCount()).isEqualTo(1);
    }

    static class SettingUp {
        @BeforeEach
        void setUp(TestCluster cluster) {}

        @ClusterTest
        void test(TestCluster cluster) {}
    }

    @Test
    void onlyTheTestMethodGetsACluster() {
        assertThat(failureOf(SettingUp.class)).isInstanceOf(ParameterResolutionException.class);
    }

    static class WithoutFaults {
        @RandomFaultTest
        void test(TestCluster cluster) {}
    }

    @Test
    void aSearchWithoutFaultsFailsAndEndsAtItsFirstFailure() {
        assertThat(failureOf(WithoutFaults.class)).hasMessageContaining("cluster.runFor");
    }

    static class FailingToRestart {
        @RandomFaultTest(members = 1, faults = RandomFaultTest.Kind.KILL)
        void test(TestCluster cluster) {
            AtomicBoolean hasStarted = new AtomicBoolean();
            start(cluster);
            cluster.deploy(member -> context ->
                    hasStarted.getAndSet(true) ? Future.failedFuture("only once") : Future.succeededFuture());
            cluster.runFor(ofSeconds(1));
            cluster.heal();
        }
    }

    @Test
    void aVerticleThatFailsAfterARandomRestartFailsTheTest() {
        assertThat(failureOf(FailingToRestart.class)).hasMessageContaining("only once");
    }

    static class Recording {
        static final List<List<String>> FAULTS = new ArrayList<>();

        @RandomFaultTest(members = 2, runs = 2)
        void test(TestCluster cluster) {
            start(cluster);
            cluster.runFor(ofSeconds(30));
            FAULTS.add(cluster.timeline()
                    .lines()
                    .filter(line -> line.contains(" -- "))
                    .toList());
        }
    }

    @Test
    void aSeedReplaysItsRunAlsoWithParallelExecution() {
        Launch.run(
                Recording.class,
                Map.of(
                        "junit.jupiter.execution.parallel.enabled", "true",
                        "junit.jupiter.execution.parallel.mode.default", "concurrent"));
        Launch.run(Recording.class, Map.of("gossip.junit.seed", "2"));

        assertThat(Recording.FAULTS).hasSize(3);
        assertThat(Recording.FAULTS.get(2)).isEqualTo(Recording.FAULTS.get(1)).isNotEqualTo(Recording.FAULTS.get(0));
    }
}
