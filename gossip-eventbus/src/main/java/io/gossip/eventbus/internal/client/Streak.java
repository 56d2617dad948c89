/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * What has gone wrong at one provider since its last success. Times are in nanoseconds.
 *
 * <p>From its third error, a provider is <i>failing</i> for twice as long as its errors have lasted. That back-off depends on time alone, so
 * it works at any rate of calls, where a {@link Score} would fade between rare ones. It is a handicap and no ban: the provider still gets
 * what would otherwise pile up at the others.
 *
 * <p><b>Threads:</b> guarded by the {@link RequestQueue}.
 */
final class Streak {
    /** Counts the responses of all providers of a client. */
    static final class Totals {
        long successes;
        long clientErrors;
    }

    private static final int FAILING_ERRORS = 3;
    private static final long MIN_BACK_OFF_NANOS = SECONDS.toNanos(15);
    private static final long MAX_BACK_OFF_NANOS = MINUTES.toNanos(2);
    private static final int MAX_EXCUSES = 9;

    /** Keeps a few successes at the beginning of an endless run of 4xx from counting for ever. */
    private static final int MAX_RUN = 100;

    private long errors;
    private long firstErrorAt;
    private long failingUntil;

    /** The errors of a failing provider that followed a success of another. Errors that all providers share set none apart. */
    private long strikes;

    private long successesAtError;
    private long cancellations;
    private long clientErrors;
    private long successesBeforeRun;
    private long clientErrorsBeforeRun;

    boolean isFailing(long now) {
        return errors >= FAILING_ERRORS && now - failingUntil < 0;
    }

    /** Returns what a choice adds to the provider's score. It grows until it outweighs the requests that are open at the others. */
    long handicap(long now) {
        return isFailing(now) ? FAILING_ERRORS + strikes : 0;
    }

    void succeeded(Totals totals) {
        totals.successes++;
        errors = 0;
        strikes = 0;
        cancellations = 0;
        clientErrors = 0;
    }

    void failed(Totals totals, long now) {
        if (++errors == 1) {
            firstErrorAt = now;
        } else if (errors > FAILING_ERRORS && totals.successes > successesAtError) {
            strikes++;
        }
        successesAtError = totals.successes;
        failingUntil = now + Math.clamp(2 * (now - firstErrorAt), MIN_BACK_OFF_NANOS, MAX_BACK_OFF_NANOS);
    }

    /** Records an early cancellation, and returns whether it is credibly the caller's. A provider's resets look the same. */
    boolean excusesCancellation() {
        return ++cancellations <= MAX_EXCUSES;
    }

    /**
     * Records a 4xx, and returns whether it is credibly the right response. A provider can answer 404 to everything, so it is not if
     * the other providers, judging by their responses meanwhile, would have succeeded with ten of these requests.
     */
    boolean excusesClientError(Totals totals) {
        if (clientErrors == 0) {
            successesBeforeRun = totals.successes;
            clientErrorsBeforeRun = totals.clientErrors;
        }
        clientErrors++;
        totals.clientErrors++;
        long successesOfOthers = totals.successes - successesBeforeRun;
        long responsesOfOthers = successesOfOthers + totals.clientErrors - clientErrorsBeforeRun - clientErrors;
        return Math.min(MAX_RUN, clientErrors) * successesOfOthers <= MAX_EXCUSES * responsesOfOthers;
    }
}
