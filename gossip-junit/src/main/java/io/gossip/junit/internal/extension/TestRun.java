/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.internal.agent.Agent;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/** Runs a test method in a simulation, and adds the seed and the timeline to its failure. */
final class TestRun {
    /** Of the older lines, a failure shows only the faults, starts and stops. */
    private static final int MAX_LOG_LINES = 300;

    private static final int MAX_FRAMES = 8;

    static {
        try {
            Agent.install();
        } catch (IllegalStateException | LinkageError unavailable) { // most tests work without it
            VertxAwareLoggerFactory.of(TestRun.class)
                    .log(
                            System.Logger.Level.WARNING,
                            "Without its Java agent, a cluster test can miss a failed assertion",
                            unavailable);
        }
    }

    private final SimulatedCluster cluster;
    private final Executable test;
    private final Class<?> testClass;

    // The thread of the simulation writes these, and it is still alive if it is blocked.
    private volatile @Nullable Timeline timeline;
    private volatile int linesOfTest = Integer.MAX_VALUE;

    TestRun(SimulatedCluster cluster, Class<?> testClass, Executable test) {
        this.testClass = testClass;
        this.cluster = cluster;
        this.test = test;
    }

    void execute() {
        Agent.watch(testClass);
        if (cluster.plan().virtualClock()) {
            Agent.installClock();
        }
        try {
            Simulation.run(cluster.plan().seed(), this::body);
        } catch (CompletionException checked) {
            throw report(checked.getCause() == null ? checked : checked.getCause());
        } catch (TestAbortedException assumption) {
            throw assumption;
        } catch (RuntimeException | AssertionError | LinkageError failure) {
            throw report(failure);
        }
    }

    private void body(Simulation simulation) {
        timeline = simulation.timeline();
        cluster.attach(simulation);
        Failures failures = cluster.failures();
        try {
            test.execute();
            cluster.finish();
        } catch (Throwable failure) { // execute() reports it
            // A lost assertion came first, and is often the reason for a wait in vain.
            failures.deliver(failure);
            Optional<AssertionError> lost = failures.hasFailed() ? Optional.empty() : failures.undelivered();
            lost.ifPresent(first -> first.addSuppressed(failure));
            throw new CompletionException(lost.isPresent() ? lost.get() : failure);
        } finally {
            linesOfTest = simulation.timeline().entries().size();
        }
        failures.undelivered().ifPresent(lost -> {
            throw lost;
        });
    }

    private AssertionError report(Throwable failure) {
        String problem = failure instanceof AssertionError && failure.getMessage() != null
                ? failure.getMessage()
                : failure.toString();
        String advice = isFromAwait(failure)
                ? "\nFuture.await() would block all members. Use cluster.await(future) in the test, and compose() in a verticle."
                : "";
        AssertionError report = new AssertionError(
                problem + advice + "\nTo replay this run, pass -D" + Plan.SEED + "="
                        + cluster.plan().seed(),
                failure);
        // The cause has the stack that matters.
        report.setStackTrace(Arrays.stream(failure.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().startsWith("jdk.internal.reflect."))
                .toArray(StackTraceElement[]::new));
        Timeline recorded = timeline;
        if (recorded != null) {
            report.addSuppressed(new ClusterTimeline(excerpt(List.copyOf(recorded.entries()))));
        }
        return report;
    }

    private static boolean isFromAwait(Throwable failure) {
        return (failure instanceof IllegalStateException
                        && Arrays.stream(failure.getStackTrace())
                                .anyMatch(frame -> frame.getClassName().equals("io.vertx.core.Future")
                                        && frame.getMethodName().equals("await")))
                || (failure.getCause() != null && isFromAwait(failure.getCause()));
    }

    private String excerpt(List<Timeline.Entry> entries) {
        int end = Math.min(entries.size(), linesOfTest);
        int complete = end - MAX_LOG_LINES;
        StringBuilder text = new StringBuilder("virtual seconds, faults (--) and logs");
        if (complete > 0) {
            text.append("; older logs are omitted, but cluster.timeline() has them");
        }
        for (int i = 0; i < end; i++) {
            if (i >= complete || entries.get(i).member() == null) {
                append(text, entries.get(i));
            }
        }
        return text.toString();
    }

    /** The timeline is the only record of an exception in a handler, so an error also shows where it was thrown. */
    private static void append(StringBuilder text, Timeline.Entry entry) {
        text.append('\n').append(entry);
        Throwable thrown = entry.thrown();
        if (thrown != null && entry.level().equals(Level.SEVERE)) {
            Arrays.stream(thrown.getStackTrace())
                    .limit(MAX_FRAMES)
                    .forEach(frame -> text.append("\n               at ").append(frame));
        }
    }
}
