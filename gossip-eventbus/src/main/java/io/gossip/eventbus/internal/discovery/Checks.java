/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health of a claim: one check for each instance of its deployment, of which one must pass.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class Checks {
    private static final Logger LOG = VertxAwareLoggerFactory.of(OfferCheck.class);
    private static final long STARTING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier clock;
    private final long sinceNanos;
    private List<OfferCheck> running = List.of();
    private Runnable afterEach = () -> {};
    private boolean hasPassed;
    private boolean wasBusy;
    private boolean wasStalled;

    /** Null unless the checks fail. It outlasts brief changes of the exception, because each change is sent to all members. */
    private @Nullable String cause;

    Checks(LongSupplier clock) {
        this.clock = clock;
        sinceNanos = clock.getAsLong();
    }

    boolean pass() {
        return running.isEmpty() || running.stream().anyMatch(OfferCheck::passes);
    }

    /** {@return whether all checks that pass are busy} */
    boolean areBusy() {
        return running.stream().anyMatch(OfferCheck::isBusy)
                && running.stream().filter(OfferCheck::passes).allMatch(OfferCheck::isBusy);
    }

    /** {@return whether any consumer is stalled} One is enough, because Vert.x deals a member's messages to its consumers in turn. */
    boolean hasStalled() {
        return running.stream().anyMatch(OfferCheck::isStalled);
    }

    /** {@return whether the checks fail, and the server is no longer starting} */
    boolean fail() {
        return cause != null && (hasPassed || clock.getAsLong() - sinceNanos >= STARTING_NANOS);
    }

    String cause() {
        return cause == null ? "" : cause;
    }

    List<OfferCheck> running() {
        return running;
    }

    /**
     * Adds the first check of an instance. Any other offer replaces all checks, as it replaces the options.
     *
     * @param listener runs after each later result
     * @return completes with the first result
     */
    Future<Void> put(@Nullable OfferCheck check, boolean wasListed, Runnable listener) {
        afterEach = listener;
        if (check == null || !running.stream().allMatch(check::isOfAnotherInstanceThan)) {
            stop();
            running = List.of();
        }
        if (check == null) {
            hasPassed = true;
            cause = null;
            return Future.succeededFuture();
        }
        boolean inheritsPass = wasListed && running.isEmpty();
        running = Stream.concat(running.stream(), Stream.of(check)).toList();
        return start(check, inheritsPass);
    }

    /** Returns to the checks from before an offer that was rejected. */
    void restore(List<OfferCheck> former, boolean wasListed) {
        stop();
        running = former;
        running.forEach(check -> start(check, wasListed));
    }

    /** Discards all results, also those of checks in progress, and checks again at once. */
    void restart() {
        cause = null;
        running.forEach(check -> start(check, false).onSuccess(first -> afterEach.run()));
    }

    void stop() {
        running.forEach(OfferCheck::stop);
    }

    private Future<Void> start(OfferCheck check, boolean wasListed) {
        return check.start(wasListed, () -> review(check), () -> afterEach.run());
    }

    private void review(OfferCheck latest) {
        if (areBusy() && !wasBusy) {
            LOG.log(
                    Level.INFO,
                    "The server of " + latest.offer + " is too busy for its check, so callers prefer others");
        }
        wasBusy = areBusy();
        boolean isStalled = hasStalled();
        if (isStalled && !wasStalled) {
            LOG.log(
                    Level.INFO,
                    "A consumer of " + latest.offer + " is paused or has a backlog, so senders prefer other members");
        }
        wasStalled = isStalled;
        if (pass()) {
            if (cause != null) {
                LOG.log(Level.INFO, "The check of " + latest.offer + " passes, so it is listed unless it is drained");
            }
            hasPassed = true;
            cause = null;
        } else if (cause == null) {
            cause = latest.cause();
            LOG.log(
                    Level.WARNING,
                    "The check of " + latest.offer + " fails, so it is not listed until the check passes: "
                            + latest.failure());
        } else if (latest.equals(running.get(0)) && latest.hasLastingCause()) {
            cause = latest.cause();
        }
    }
}
