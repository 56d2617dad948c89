/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides which heartbeat of each member to accept.
 *
 * <p>Heartbeats are not authenticated, and any digest can carry them. If the greatest one were always accepted, one
 * forged datagram with a huge heartbeat would make a healthy member's real ones look stale forever, and the local
 * digest would spread the forgery. A heartbeat is <i>direct</i> if the member itself sent it, and
 * <i>relayed</i> otherwise. The rules are:
 *
 * <ul>
 * <li><b>A small increase</b> ({@link Verdict#RISE}) within the allowance is accepted from any source. That permits
 * small forgeries, which lower values correct later.
 * <li><b>A large increase</b> is accepted if it is direct. A relayed one is {@link Verdict#HELD} as a claim. It is
 * accepted only if the member is silent and the claim has itself risen twice ({@link Verdict#ADOPTED_JUMP}). A member
 * that advanced during a partition thus returns, while a healthy member's next real heartbeat discards the claim. A
 * claim is abandoned if other values keep falling short of it, and a jump that no member could make does not continue
 * it. Otherwise a forged 2^64-1 would block the real value. A member that has proved to be fast, because it is flooded,
 * gets a larger allowance.
 * <li><b>A lower value</b> that keeps rising while the accepted one stands still is evidence that the accepted one is
 * false ({@link Verdict#REFUTED}). The <i>floor</i> is the value accepted before the last increase. That increase was a
 * <i>leap</i> if it exceeded what the member's usual increases make likely in that time. Values between the floor and a
 * leap are strong evidence, and a direct one there is proof. A forgery that is no leap needs no refutation, because the
 * real heartbeat overtakes it before the member would be declared dead. Values above the floor are then merely late, so
 * relayed ones weigh little and direct ones nothing. Values at or below the floor also weigh little, because lagging
 * peers send them after a real failure. They still count, because a forger who raises the value twice also lifts the
 * floor. Two rising direct heartbeats are proof there, which covers a restart within one generation.
 * <li>A refuted value is not accepted again from peers that still relay it ({@link Verdict#DISOWNED}).
 * <li>A refutation by relayed values keeps a live member live, but does not revive a dead one
 * ({@link Verdict#OUTVOTED}). The next increase does, and follows within the usual time if the member is running.
 * </ul>
 *
 * <p>Evidence counts only while the member is silent. For direct heartbeats, the silence must exceed the mean
 * inter-arrival time, which rules out reordered datagrams. For relayed ones, phi must have reached half the threshold,
 * by which time peers agree on the last real heartbeat. Every accepted increase resets the evidence. Relayed evidence
 * follows the greatest lower value, and is reset if that stops rising while others arrive, so a forged value just below
 * the accepted one cannot block it forever.
 *
 * <p>Two attacks remain, which only signed heartbeats would prevent. A forger can make a dead member look live. A
 * forger who never stops can block relayed evidence, so that nodes without direct contact consider the member dead
 * until the forger stops or the member contacts them.
 *
 * <p>All numbers are unsigned and compared by difference, so nothing special happens near 2^64. A member is identified
 * by its slot. The data is stored in arrays, because a digest touches it for all members.
 */
public final class HeartbeatValidator {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int MIN_CAPACITY = 8;

    /** The increase that is always accepted. Members increment their heartbeat once per round and once per message. */
    public static final long ALLOWANCE = 1_000;

    /** An upper bound for the messages that a member can decode per second. */
    private static final long FASTEST_PER_SECOND = 1_000_000;

    private static final long GREATEST = -1;
    private static final int CLAIM_RISES = 2;
    private static final int PROOF = 16;
    private static final int STRONG_EVIDENCE = 4;
    private static final int WEAK_EVIDENCE = 1;

    private final HeartbeatIncrementAverage meanIncrements = new HeartbeatIncrementAverage();

    private float evidencePhi;
    private int evidenceIntervals; // the same value, rounded down

    // indexed by slot
    private long[] accepted = {};
    private long[] floor = {};
    private boolean[] timed = {};
    private long[] riseNanos = {};
    private boolean[] leapt = {};
    private int[] perSecond = {};
    private @Nullable Evidence[] evidence = {};

    /** The evidence against the accepted heartbeat. There is usually none, so it is created on demand. */
    private static final class Evidence {
        final HeartbeatCorrectionEvidence claim = new HeartbeatCorrectionEvidence();
        final HeartbeatCorrectionEvidence lower = new HeartbeatCorrectionEvidence();
        long refuted;
        long directLower;
    }

    /** The result of validating a heartbeat. */
    public enum Verdict {
        /** The first heartbeat. It is stored, but does not count as an arrival. */
        FIRST(false),
        /** Greater, and accepted. */
        RISE(true),
        /** Not greater. */
        OLD(false),
        /** Relayed and implausibly far ahead, so not accepted for now. */
        HELD(false),
        /** Greater, but relayed again after it was refuted, so not accepted. */
        DISOWNED(false),
        /** Far ahead, and accepted because it kept rising. */
        ADOPTED_JUMP(true),
        /** Lower, and accepted because it kept rising while the accepted one did not. */
        REFUTED(true),
        /** Like {@link #REFUTED}, but relayed for a member without a phi value. It does not count as an arrival. */
        OUTVOTED(false);

        private final boolean signOfLife;

        Verdict(boolean signOfLife) {
            this.signOfLife = signOfLife;
        }

        /** {@return whether the failure detector should record an arrival} */
        public boolean isSignOfLife() {
            return signOfLife;
        }

        /** {@return whether the accepted heartbeat does not continue the previous sequence} */
        public boolean startsNewSequence() {
            return this == FIRST || this == REFUTED || this == OUTVOTED;
        }
    }

    /** Creates a validator. Relayed heartbeats count as evidence once phi has reached half of the threshold. */
    public HeartbeatValidator(double phiThreshold) {
        reconfigure(phiThreshold);
    }

    /** Changes the threshold, and keeps the recorded heartbeats. */
    public void reconfigure(double phiThreshold) {
        evidencePhi = (float) (phiThreshold / 2);
        evidenceIntervals = (int) evidencePhi;
    }

    /** Returns the accepted heartbeat, or 0 if there is none yet. */
    public long accepted(int member) {
        return accepted[member];
    }

    /**
     * Accepts a heartbeat without validation and resets the slot. It must be called before any other method for that
     * slot.
     */
    public void start(int member, long heartbeat) {
        if (member >= accepted.length) {
            grow(capacityFor(member));
        }
        accepted[member] = heartbeat;
        floor[member] = 0;
        timed[member] = false;
        leapt[member] = true;
        perSecond[member] = (int) ALLOWANCE;
        meanIncrements.start(member);
        evidence[member] = null;
    }

    private void grow(int slots) {
        accepted = Arrays.copyOf(accepted, slots);
        floor = Arrays.copyOf(floor, slots);
        timed = Arrays.copyOf(timed, slots);
        riseNanos = Arrays.copyOf(riseNanos, slots);
        leapt = Arrays.copyOf(leapt, slots);
        perSecond = Arrays.copyOf(perSecond, slots);
        evidence = Arrays.copyOf(evidence, slots);
    }

    /**
     * Returns whether a heartbeat is the accepted one and has been observed before, so that {@link #observe} would
     * return {@link Verdict#OLD} for any phi.
     */
    public boolean isAccepted(int member, long heartbeat) {
        return heartbeat == accepted[member] && timed[member];
    }

    /**
     * Returns whether a relayed heartbeat could affect {@link #observe}, because it is greater or the member is silent.
     */
    public boolean mayMatter(int member, long heartbeat, double phi) {
        return !timed[member] || isSilent(phi, evidencePhi) || isAbove(heartbeat, accepted[member]);
    }

    /**
     * Validates a heartbeat from a digest.
     *
     * @param isDirect whether the member itself sent the datagram
     * @param phi the member's current phi, or NaN if it is undefined
     */
    public Verdict observe(int member, long heartbeat, boolean isDirect, double phi, long nowNanos) {
        if (accepted[member] == 0 && heartbeat != 0) {
            start(member, heartbeat);
            startClock(member, nowNanos);
            return Verdict.FIRST;
        }
        if (!timed[member]) {
            startClock(member, nowNanos);
        }
        if (isAbove(heartbeat, accepted[member])) {
            return validateRise(member, heartbeat, isDirect, phi, nowNanos);
        }
        if (heartbeat == 0 || heartbeat == accepted[member]) {
            return Verdict.OLD;
        }
        boolean proven =
                isDirect ? refutesDirectly(member, heartbeat, phi) : refutesByRelay(member, heartbeat, phi, nowNanos);
        if (!proven) {
            return Verdict.OLD;
        }
        refute(member, heartbeat, nowNanos);
        return isDirect || !Double.isNaN(phi) ? Verdict.REFUTED : Verdict.OUTVOTED;
    }

    private Verdict validateRise(int member, long heartbeat, boolean isDirect, double phi, long nowNanos) {
        long rise = heartbeat - accepted[member];
        long elapsedNanos = nowNanos - riseNanos[member];
        boolean byMuch = isAbove(rise, ALLOWANCE) && isAbove(rise, allowance(perSecond[member], elapsedNanos));
        if (!isDirect && heartbeat == refuted(member)) {
            return Verdict.DISOWNED;
        }
        if (!isDirect && byMuch) {
            return validateClaim(member, heartbeat, phi, nowNanos);
        }
        if (byMuch) {
            learnRate(member, rise, elapsedNanos);
        }
        return rise(member, heartbeat, phi, nowNanos);
    }

    /**
     * Accepts a heartbeat if {@link #observe} would for any source and any phi: it is greater, it is no leap, and there
     * is no contrary evidence. Returns whether it did.
     */
    public boolean tryAcceptSmallRise(int member, long heartbeat, long nowNanos) {
        long rise = heartbeat - accepted[member];
        boolean isPlain = isGreaterByLittle(member, heartbeat)
                && evidence[member] == null
                && meanIncrements.isWithin(member, rise, evidenceIntervals);
        if (isPlain) {
            meanIncrements.learn(member, rise);
            leapt[member] = false;
            advance(member, heartbeat, nowNanos);
        }
        return isPlain;
    }

    /** Continues from a heartbeat that was accepted without validation in the meantime, if it is greater. */
    public void resume(int member, long heartbeat, long nowNanos) {
        if (isAbove(heartbeat, accepted[member])) {
            accept(member, heartbeat, nowNanos, Verdict.RISE);
            floor[member] = heartbeat;
            leapt[member] = false;
        }
    }

    private boolean isGreaterByLittle(int member, long heartbeat) {
        long before = accepted[member];
        return before > 0 && heartbeat > before && heartbeat - before <= ALLOWANCE;
    }

    private Verdict rise(int member, long heartbeat, double phi, long nowNanos) {
        long rise = heartbeat - accepted[member];
        leapt[member] = isLeap(rise, meanIncrements.of(member), phi, evidencePhi);
        meanIncrements.learn(member, rise);
        return accept(member, heartbeat, nowNanos, Verdict.RISE);
    }

    private Verdict validateClaim(int member, long heartbeat, double phi, long nowNanos) {
        HeartbeatCorrectionEvidence claim = evidence(member).claim;
        long step = heartbeat - claim.reached;
        long stepNanos = nowNanos - claim.nanos;
        int risesBefore = claim.weight;
        claim.follow(heartbeat, FASTEST_PER_SECOND + allowance(FASTEST_PER_SECOND, stepNanos), 1, nowNanos);
        if (claim.weight <= risesBefore || claim.weight < CLAIM_RISES || !isSilent(phi, evidencePhi)) {
            return Verdict.HELD;
        }
        learnRate(member, step, stepNanos);
        leapt[member] = true;
        return accept(member, heartbeat, nowNanos, Verdict.ADOPTED_JUMP);
    }

    // Reordered datagrams cannot cause this: they arrive within a mean inter-arrival time, and the second value must be
    // greater. The comparison is always with the latest direct value, so that a forged one cannot block it.
    private boolean refutesDirectly(int member, long heartbeat, double phi) {
        boolean isAboveFloor = isAbove(heartbeat, floor[member]);
        if (!isSilent(phi, Math.min(1, evidencePhi)) || (isAboveFloor && !leapt[member])) {
            return false;
        }
        Evidence current = evidence(member);
        boolean rises = current.directLower != 0 && isAbove(heartbeat, current.directLower);
        current.directLower = heartbeat;
        return rises || isAboveFloor;
    }

    private boolean refutesByRelay(int member, long heartbeat, double phi, long nowNanos) {
        if (!isSilent(phi, evidencePhi)) {
            return false;
        }
        HeartbeatCorrectionEvidence lower = evidence(member).lower;
        boolean isBelowLeap = leapt[member] && isAbove(heartbeat, floor[member]);
        lower.follow(heartbeat, GREATEST, isBelowLeap ? STRONG_EVIDENCE : WEAK_EVIDENCE, nowNanos);
        return lower.weight >= PROOF;
    }

    /**
     * Returns whether an increase was unusually large for its time, which phi gives in mean inter-arrival times. The
     * real heartbeat overtakes a smaller excess before relayed values would count against it.
     */
    static boolean isLeap(long rise, float usualRise, double phi, float evidencePhi) {
        double gaps = Double.isNaN(phi) ? 0 : phi;
        return rise < 0 || rise > usualRise * (gaps + evidencePhi);
    }

    private Verdict accept(int member, long heartbeat, long nowNanos, Verdict verdict) {
        advance(member, heartbeat, nowNanos);
        if (evidence[member] != null) {
            long refuted = refuted(member);
            resetEvidence(member, isAbove(refuted, heartbeat) ? refuted : 0);
        }
        return verdict;
    }

    private void advance(int member, long heartbeat, long nowNanos) {
        floor[member] = accepted[member];
        accepted[member] = heartbeat;
        startClock(member, nowNanos);
    }

    private void refute(int member, long heartbeat, long nowNanos) {
        resetEvidence(member, accepted[member]);
        accepted[member] = heartbeat;
        floor[member] = heartbeat;
        perSecond[member] = (int) ALLOWANCE;
        meanIncrements.start(member);
        startClock(member, nowNanos);
    }

    private void startClock(int member, long nowNanos) {
        riseNanos[member] = nowNanos;
        timed[member] = true;
    }

    private Evidence evidence(int member) {
        Evidence current = evidence[member];
        if (current == null) {
            current = new Evidence();
            evidence[member] = current;
        }
        return current;
    }

    /** Returns the refuted heartbeat, or 0 if there is none. */
    private long refuted(int member) {
        Evidence current = evidence[member];
        return current == null ? 0 : current.refuted;
    }

    /** Discards the claim and the evidence, and keeps only the refuted heartbeat. */
    private void resetEvidence(int member, long refuted) {
        evidence[member] = null;
        if (refuted != 0) {
            evidence(member).refuted = refuted;
        }
    }

    // Allows twice the observed rate, so that a member under a growing flood is still followed.
    private void learnRate(int member, long rise, long elapsedNanos) {
        long seconds = Math.max(1, elapsedNanos / NANOS_PER_SECOND);
        long pace = Long.divideUnsigned(rise, seconds);
        if (isAbove(pace, FASTEST_PER_SECOND / 2)) {
            perSecond[member] = (int) FASTEST_PER_SECOND;
        } else {
            perSecond[member] = (int) Math.max(perSecond[member], 2 * pace);
        }
    }

    /**
     * Returns the increase that is accepted after a time: {@value #ALLOWANCE}, plus {@code perSecond} for each started
     * second.
     */
    static long allowance(long perSecond, long elapsedNanos) {
        long seconds = elapsedNanos <= 0 ? 0 : (elapsedNanos - 1) / NANOS_PER_SECOND + 1;
        return ALLOWANCE + perSecond * seconds;
    }

    private static boolean isSilent(double phi, double limit) {
        return Double.isNaN(phi) || phi >= limit;
    }

    static boolean isAbove(long left, long right) {
        return Long.compareUnsigned(left, right) > 0;
    }

    /**
     * Returns the length for an array that is indexed by slot and must hold this one. It is 50 % more than needed, so that
     * such arrays rarely grow. They never shrink, because slots are reused.
     */
    public static int capacityFor(int slot) {
        return Math.max(MIN_CAPACITY, slot + 1 + slot / 2);
    }
}
