/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.internal.agent.FailureHooks;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.junit.internal.vertx.SimulationThread;
import io.gossip.junit.internal.vertx.VirtualProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which failures outside the test method fail the test. An assertion that nobody can receive fails it at the next event. One that
 * Vert.x or gossip has caught may be on its way to the test, so it fails the test at the end, <b>unless test code has checked it or
 * recovered from it</b>. Test code is the directory or jar of the test class, whether it runs in the test method or in a member.
 *
 * <ul>
 *   <li>A check is an assertion or a wait of the cluster whose statement {@linkplain Reads reads} the error: itself, its message, a
 *       container with one of them, or the failure of its future.
 *   <li>A recovery is a call such as {@code recover} or {@code otherwiseEmpty} whose future succeeds, or has its own failure checked.
 * </ul>
 *
 * <p>The way that the error takes does not matter, so no logger or handler needs to be known. A handler that only sets a flag or counts
 * looks the same in a test that expects the assertion and in one that tolerates timeouts. Both fail, and the message has the remedy.
 */
final class Failures implements FailureHooks.Observer {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 50;

    private static final String REMEDY =
            "\nThe test has not checked this failure. If it is expected, call cluster.awaitFailure(future), or assert on the error itself.";

    private final Timeline timeline;
    private final boolean failOnUnhandled;
    private final Reads reads = new Reads();
    private final List<Recovery> recoveries = new ArrayList<>();
    private final Map<Throwable, String> undelivered = new LinkedHashMap<>();
    private final Map<String, List<Throwable>> byText = new HashMap<>();
    private final Set<Throwable> delivered = new HashSet<>();
    private @Nullable AssertionError unhandled;
    private int pruneAt;

    private record Recovery(Object source, @Nullable Object outcome) {}

    Failures(Timeline timeline, boolean failOnUnhandled) {
        this.timeline = timeline;
        this.failOnUnhandled = failOnUnhandled;
    }

    @Override
    public void caught(Throwable failure) {
        reads.clear();
        assertionsIn(failure).forEach(assertion -> {
            if (!delivered.contains(assertion) && undelivered.putIfAbsent(assertion, place()) == null) {
                Stream.of(assertion.getMessage(), assertion.toString())
                        .filter(text -> text != null && !text.isEmpty())
                        .forEach(text -> byText.computeIfAbsent(text, key -> new ArrayList<>())
                                .add(assertion));
            }
        });
    }

    @Override
    public void unhandled(Throwable failure) {
        if (unhandled != null) {
            return;
        }
        Optional<Throwable> assertion = assertionsIn(failure).findFirst();
        VirtualProcess process = SimulationThread.currentProcess();
        if (assertion.isPresent()) {
            unhandled = failed(place(), assertion.get());
        } else if (failOnUnhandled && (process == null || !process.hasEnded())) {
            unhandled = new AssertionError("An exception is unhandled in " + place() + ": " + failure, failure);
        }
    }

    @Override
    public void read(@Nullable Object value) {
        reads.add(value);
    }

    @Override
    public void askedForFailure(boolean ofElements) {
        reads.askForFailure(ofElements);
    }

    @Override
    public void described(int count) {
        reads.forgetLast(count);
    }

    @Override
    public void statementEnded() {
        reads.clear();
    }

    @Override
    public void checked() {
        if (!undelivered.isEmpty()) {
            reads.forEach(this::expected);
        }
    }

    @Override
    public void expected(@Nullable Object value) {
        if (value instanceof String text) {
            List<Throwable> assertions = byText.remove(text);
            if (assertions != null) {
                assertions.forEach(this::deliver);
            }
        } else {
            deliver(value instanceof Throwable failure ? failure : Reads.failureOf(value));
        }
    }

    @Override
    public void recovered(Object source, @Nullable Object outcome) {
        if (outcome == null) { // a mock, which must get no call while it is being stubbed
            return;
        }
        if (recoveries.size() > pruneAt) {
            recoveries.removeIf(recovery -> Reads.hasSucceeded(recovery.source()));
            pruneAt = 2 * recoveries.size();
        }
        recoveries.add(new Recovery(source, outcome));
    }

    /** {@return the condition of a wait, which checks what it and the waiting statement have read once it holds} */
    BooleanSupplier asCheck(BooleanSupplier condition) {
        Reads statement = new Reads();
        statement.copyFrom(reads);
        return () -> {
            reads.copyFrom(statement);
            boolean holds = condition.getAsBoolean();
            if (holds) {
                checked();
            }
            reads.clear();
            return holds;
        };
    }

    /** Records that the test method gets this failure, and decides about it. */
    void deliver(@Nullable Throwable failure) {
        causes(failure).forEach(cause -> {
            delivered.add(cause);
            undelivered.remove(cause);
        });
    }

    boolean hasFailed() {
        return unhandled != null || timeline.failedAssertion() != null;
    }

    /** Throws if the test {@linkplain #hasFailed has failed}. */
    void requireNone() {
        if (unhandled != null) {
            throw new AssertionError(unhandled.getMessage(), unhandled.getCause()); // with the stack of the test
        }
        Timeline.Entry logged = timeline.failedAssertion();
        if (logged != null) {
            throw failed(Objects.requireNonNullElse(logged.member(), "the test"), logged.thrown());
        }
    }

    /** {@return the report of the first assertion that the test has neither checked nor recovered from} */
    Optional<AssertionError> undelivered() {
        for (int i = recoveries.size() - 1; i >= 0; i--) { // a later recovery may handle the failure of an earlier one
            Recovery recovery = recoveries.get(i);
            if (Reads.hasSucceeded(recovery.outcome()) || delivered.contains(Reads.failureOf(recovery.outcome()))) {
                deliver(Reads.failureOf(recovery.source()));
            }
        }
        return undelivered.entrySet().stream()
                .findFirst()
                .map(first -> new AssertionError(
                        failed(first.getValue(), first.getKey()).getMessage() + REMEDY, first.getKey()));
    }

    private static AssertionError failed(String place, @Nullable Throwable assertion) {
        return new AssertionError("An assertion has failed in " + place + ": " + assertion, assertion);
    }

    private static String place() {
        VirtualProcess process = SimulationThread.currentProcess();
        return process == null ? "the test" : process.name();
    }

    private static Stream<Throwable> assertionsIn(@Nullable Throwable failure) {
        return causes(failure).filter(AssertionError.class::isInstance);
    }

    /** Includes the suppressed exceptions, where {@code whenComplete} puts a second failure. */
    private static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())));
    }
}
