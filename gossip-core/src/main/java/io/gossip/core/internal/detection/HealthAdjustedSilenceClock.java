/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

/**
 * A clock for measuring silence that slows down while the local member is unhealthy.
 *
 * <p>Two local problems make healthy members look silent:
 *
 * <ul>
 * <li><b>A pause</b> (garbage collection, SIGSTOP, a suspended laptop) makes a round start late. Time beyond one and a
 * half intervals does not count, and the clock stops until the following round, so that peers can be heard.
 * <li><b>Packet loss</b> reduces the digests from all peers. Each received digest earns a credit of several mean
 * inter-arrival times, and elapsed time uses it up. The clock runs at full speed while a good part of the usual digests
 * arrives, and at a fraction of that speed when none do.
 * </ul>
 *
 * <p><b>A burst</b> makes members look faster than they are, so that their usual rate later looks like silence. It
 * occurs when hundreds join through this member at once: each message raises a heartbeat, and hundreds of millisecond
 * samples would outweigh all others. While digests arrive much faster than rounds produce them, only samples of at
 * least half an interval count. This does not apply at other times, because the usual samples in a small cluster are
 * shorter.
 *
 * <p>The slowdown is bounded, so a real partition is still detected. At least a quarter of the time counts while rounds
 * are punctual, and at least one and a half intervals per two rounds while all are late. With fewer than two live
 * peers, no credit is needed, because the silence of the only peer says nothing about the local network.
 *
 * <p><b>Source:</b> the idea of a bounded local health factor is from Dadgar, Phillips, Currey, <i>Lifeguard: Local
 * Health Awareness for More Accurate Failure Detection</i>, DSN-W 2018, §IV. There, a counter of missed responses
 * multiplies the timeouts. Here, the clock slows down, so time spent in bad health never counts. A threshold that grows
 * with the share of unanswered SYNs only delayed the detection of crashes under packet loss.
 */
final class HealthAdjustedSilenceClock implements Hearing {
    /**
     * The divisor of the clock's speed while nothing is received. An isolated member takes this many times longer to
     * declare the others dead.
     */
    static final int MAX_SLOWDOWN = 4;

    /**
     * The credit for one digest, in mean inter-arrival times. A quarter of the usual digests keeps the clock at full
     * speed.
     */
    private static final double CREDIT_PER_DIGEST = 4;

    /** The number of samples that the mean covers, which is similar to the sampling window for members. */
    private static final int MAX_SAMPLES = 512;

    private static final int MIN_SAMPLES = 32;

    /** The cap on a sample, in gossip intervals, so that a long isolation does not become the norm. */
    private static final int MAX_SAMPLE_INTERVALS = 4;

    private static final int PEERS_TO_COMPARE = 2;

    /** Rounds produce two digests per fanout on average, a response and a SYN. More than twice as many are a burst. */
    private static final int BURST_PER_FANOUT = 4;

    private int burstDigests;
    private long intervalNanos;
    private long lateNanos;
    private long maxCreditNanos;

    private boolean begun;
    private long roundNanos;
    private long atNanos;
    private long listenedNanos;
    private boolean waking;
    private boolean early;
    private boolean comparing;
    private long creditNanos;

    private int digestsBefore;
    private int digests;

    private boolean heard;
    private long heardNanos;
    private int gaps;
    private double meanGapNanos;

    HealthAdjustedSilenceClock(long intervalNanos, int fanout) {
        this.burstDigests = BURST_PER_FANOUT * Math.max(1, fanout);
        this.intervalNanos = intervalNanos;
        this.lateNanos = intervalNanos + intervalNanos / 2;
        this.maxCreditNanos = 2 * intervalNanos;
        this.creditNanos = maxCreditNanos;
    }

    @Override
    public void paceChanged(long newIntervalNanos, int fanout, long nowNanos) {
        advance(nowNanos);
        creditNanos = (long) (creditNanos * ((double) newIntervalNanos / intervalNanos));
        burstDigests = BURST_PER_FANOUT * Math.max(1, fanout);
        intervalNanos = newIntervalNanos;
        lateNanos = newIntervalNanos + newIntervalNanos / 2;
        maxCreditNanos = 2 * newIntervalNanos;
        roundNanos = nowNanos;
        atNanos = nowNanos;
    }

    @Override
    public void roundBegan(long nowNanos, int livePeers) {
        advance(nowNanos);
        // Never twice in a row, so that the clock also advances if all rounds are late.
        waking = begun && !waking && nowNanos - roundNanos > lateNanos;
        early = begun && nowNanos - roundNanos < intervalNanos / 2;
        begun = true;
        digestsBefore = digests;
        digests = 0;
        roundNanos = nowNanos;
        atNanos = nowNanos;
        comparing = livePeers >= PEERS_TO_COMPARE;
        if (livePeers == 0) {
            gaps = 0; // the initial interval protects the next peers, and a slowdown would multiply it
        }
    }

    @Override
    public void heard(long nowNanos) {
        advance(nowNanos);
        digests = Math.min(digests + 1, Integer.MAX_VALUE - 1);
        // This node's first rounds may be faster than later ones, and so are the responses to them.
        if (heard && !waking && !early && !isBurst()) {
            learnGap(Math.min(nowNanos - heardNanos, MAX_SAMPLE_INTERVALS * intervalNanos));
        }
        heard = true;
        heardNanos = nowNanos;
        creditNanos = Math.min(maxCreditNanos, creditNanos + (long) (CREDIT_PER_DIGEST * meanGapNanos));
    }

    private void learnGap(long gapNanos) {
        gaps = Math.min(gaps + 1, MAX_SAMPLES);
        meanGapNanos += (gapNanos - meanGapNanos) / gaps;
    }

    @Override
    public long listenedNanos(long nowNanos) {
        long countedNanos = countedNanos(nowNanos);
        return listened(countedNanos);
    }

    private void advance(long nowNanos) {
        long countedNanos = countedNanos(nowNanos);
        listenedNanos = listened(countedNanos);
        if (isLimited()) {
            creditNanos = Math.max(0, creditNanos - countedNanos);
        }
        atNanos = Math.max(atNanos, nowNanos);
    }

    // Time after the point at which a round is overdue was spent in a local pause.
    private long countedNanos(long nowNanos) {
        if (waking) {
            return 0;
        }
        long untilNanos = begun ? Math.min(nowNanos - roundNanos, lateNanos) : nowNanos - roundNanos;
        return Math.max(0, untilNanos - (atNanos - roundNanos));
    }

    private long listened(long countedNanos) {
        if (!isLimited() || countedNanos <= creditNanos) {
            return listenedNanos + countedNanos;
        }
        return listenedNanos + creditNanos + (countedNanos - creditNanos) / MAX_SLOWDOWN;
    }

    private boolean isLimited() {
        return comparing && gaps >= MIN_SAMPLES;
    }

    @Override
    public boolean isWaking() {
        return waking;
    }

    @Override
    public long shortestGapNanos() {
        return isBurst() ? intervalNanos / 2 : 0;
    }

    @Override
    public long shortestEarlyGapNanos() {
        return Math.max(shortestGapNanos(), intervalNanos / 4);
    }

    // The round after a burst is part of it, because its digests respond to what was sent in the burst.
    private boolean isBurst() {
        return Math.max(digests, digestsBefore) > burstDigests;
    }
}
