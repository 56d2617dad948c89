/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

/**
 * The times of the probes that follow from the settings. Of the silence timeout, 30 % pass until a heartbeat is overdue, and 45 % in
 * the check. The rest allows for heartbeats that are still being relayed, and for the report to spread.
 *
 * @param silenceTimeoutMillis the time within which a lost machine is to be detected; 0 if that is turned off
 * @param pauseTimeoutMillis the silence up to which a member may count as paused; 0 if that is turned off
 * @param refusalDelayMillis the time for which the operating system may hold back the refusal of a connection
 */
public record ProbeTimes(
        long gossipIntervalMillis, long silenceTimeoutMillis, long pauseTimeoutMillis, long refusalDelayMillis) {
    /** Far below the idle timeouts of firewalls, NAT and proxies, which start at some tens of seconds. */
    static final long KEEP_ALIVE_MILLIS = 5_000;

    boolean detectsSilence() {
        return silenceTimeoutMillis > 0;
    }

    boolean detectsPauses() {
        return detectsSilence() && pauseTimeoutMillis > 0;
    }

    /** {@return the length of a round with its jitter} */
    long roundMillis() {
        return gossipIntervalMillis * 6 / 5;
    }

    /** At least a round, or healthy members would be probed all the time. */
    long overdueMillis() {
        return Math.max(silenceTimeoutMillis / 4 * 6 / 5, roundMillis());
    }

    long probeMillis() {
        return Math.max(1, silenceTimeoutMillis / 40);
    }

    long resumeStepMillis() {
        return Math.max(1, silenceTimeoutMillis / 20);
    }

    /** {@return whether a gap between two rounds is so long that this node may have missed the loss of a machine} */
    boolean isOwnPause(long gapMillis) {
        return detectsSilence()
                && gapMillis > gossipIntervalMillis + Math.max(silenceTimeoutMillis, gossipIntervalMillis);
    }

    /** Leaves out the time for which the operating system has held a refusal back, if it has. */
    long roundTripMillis(long refusedAfterMillis) {
        return refusedAfterMillis < refusalDelayMillis ? refusedAfterMillis : refusedAfterMillis - refusalDelayMillis;
    }
}
