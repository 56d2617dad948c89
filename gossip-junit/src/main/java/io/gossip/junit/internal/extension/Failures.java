/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.internal.agent.FailureHooks;
import io.gossip.junit.internal.simulation.Timeline;
import io.gossip.junit.internal.vertx.SimulationThread;
import io.gossip.junit.internal.vertx.VirtualProcess;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which failures outside the test method fail the test. An assertion that nobody can receive fails it at the next event. One that
 * Vert.x or gossip has caught may be on its way to the test in a future, so it counts only if it has not arrived by the end.
 * The code of the test may also recover from it, as a retry does. A fallback of the application would only hide it.
 */
final class Failures implements FailureHooks.Observer {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 50;

    private final Timeline timeline;
    private final boolean failOnUnhandled;
    private final Class<?> test;
    private final List<Recovery> recoveries = new ArrayList<>();
    private final Map<Throwable, String> undelivered = new LinkedHashMap<>();
    private final Set<Throwable> delivered = new HashSet<>();
    private @Nullable AssertionError unhandled;

    private record Recovery(Throwable assertion, Future<?> outcome) {}

    Failures(Timeline timeline, boolean failOnUnhandled, Class<?> test) {
        this.test = test;
        this.timeline = timeline;
        this.failOnUnhandled = failOnUnhandled;
    }

    @Override
    public void caught(Throwable failure) {
        assertionsIn(failure)
                .filter(assertion -> !delivered.contains(assertion))
                .forEach(assertion -> undelivered.putIfAbsent(assertion, place()));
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
    public void recovered(Throwable failure, Class<?> function, @Nullable Object result) {
        if (function.getProtectionDomain().equals(test.getProtectionDomain())) { // the same directory or jar
            Future<?> outcome = result instanceof Future<?> future ? future : Future.succeededFuture();
            assertionsIn(failure).forEach(assertion -> recoveries.add(new Recovery(assertion, outcome)));
        }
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

    /** {@return the report of the first assertion that has not reached the test method} */
    Optional<AssertionError> undelivered() {
        for (int i = recoveries.size() - 1; i >= 0; i--) { // a later recovery may handle the failure of an earlier one
            Recovery recovery = recoveries.get(i);
            if (recovery.outcome().succeeded()
                    || delivered.contains(recovery.outcome().cause())) {
                deliver(recovery.assertion());
            }
        }
        return undelivered.entrySet().stream().findFirst().map(first -> failed(first.getValue(), first.getKey()));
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

    private static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
