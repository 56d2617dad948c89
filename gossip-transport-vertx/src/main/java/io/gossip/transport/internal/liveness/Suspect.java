/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides what has happened to one silent member. Evidence and the time go in, and probes and a verdict come out. The
 * {@link Prober} sends the probes, and keeps the one timer.
 *
 * <pre>
 * cause                  peer port   and                                           verdict
 * heartbeat is overdue   silent      this node hears others                        UNREACHABLE
 *                        accepts     the heartbeat stands still despite SYNs       PAUSED, LONG_PAUSED
 *                        refuses     if it is reported, as a refused life line     none, UNREACHABLE
 * this node has resumed  no accept   the heartbeat stands still despite SYNs       UNREACHABLE
 * life line has closed   refuses     no datagram; longer if the UDP port is open   CRASHED
 * crash is reported      refuses     no datagram                                   CRASHED
 * life line is refused   refuses     UDP port closed; no datagram, no heartbeat    UNREACHABLE
 * the last three         successor                                                 REPLACED
 * </pre>
 *
 * <p>The kernel of a paused process accepts connections and holds its UDP port. A firewall, or a proxy that has exited, refuses
 * them while the member runs. So neither a timeout nor a refusal alone proves that a process has ended. A firewall can close both
 * ports, so {@code CRASHED} also needs a life line that some member has seen close.
 *
 * <p>The checks overlap, because a paused member can crash or lose its machine. Each has its own pace, but a response counts
 * for all, whichever asked for it. Silence is counted in probes instead of time, so a pause of this node does not shorten it.
 */
final class Suspect {
    static final long NEVER = Long.MAX_VALUE;

    enum Evidence {
        /** The member is a neighbour on the ring, and nobody reports its silence. */
        NEIGHBOUR,
        SILENCE_REPORTED,
        /** It is neither a neighbour nor reported as silent. */
        UNWATCHED,
        /** Its phi {@linkplain Suspect#isHalfway is halfway} to the threshold. Its neighbours may be paused too, and report nothing. */
        HALFWAY,
        /** This node has resumed after a pause. */
        RESUMED,
        CRASH_REPORTED,
        LINE_RESPONDED,
        /** See {@link Cause#CLOSED}. */
        LINE_CLOSED,
        LINE_REFUSED,
        KNOCK_ACCEPTED,
        /** Also stands for a knock for which this machine had no socket. */
        KNOCK_REFUSED,
        IDENTIFIED_SUCCESSOR,
        IDENTIFIED_NO_SUCCESSOR,
        IDENTIFY_REFUSED,
        IDENTIFY_CLOSED,
        IDENTIFY_FAILED,
        /** A datagram has come from the member's address. */
        DATAGRAM,
        /** {@link Suspect#dueMillis} has come. */
        TIMER
    }

    enum Action {
        KEEP_ALIVE,
        SYN,
        /** Connects to the peer port, and sends nothing. */
        KNOCK,
        /** Connects to the peer port, and asks who is there. */
        IDENTIFY,
        TEST_UDP_PORT,
        /** Ends the two probes above. */
        HANG_UP,
        /** Keeps phi from declaring the member dead, until the pause timeout or {@link Verdict#NOT_PAUSED}. */
        EXCUSE,
        REPORT_SILENCE,
        REPORT_PAUSE,
        WITHDRAW_REPORT
    }

    enum Verdict {
        NOT_PAUSED,
        PAUSED,
        LONG_PAUSED,
        /** Dead until its next heartbeat. */
        UNREACHABLE,
        CRASHED,
        REPLACED
    }

    /** Why a crash is suspected. */
    enum Cause {
        /** The peer port refuses a life line or a knock. Behind a rejecting firewall, that is always so. */
        REFUSED,
        /** Another member has confirmed the crash, or a later generation is live at the address. */
        REPORTED,
        /** This node has seen a life line close, or another process respond in the member's place. */
        CLOSED
    }

    /** The state of the member's own life line to this node. */
    enum Line {
        NONE,
        /** Open, but without recent keep-alives, so its end may have gone unnoticed. */
        IDLE,
        IN_USE
    }

    record Step(List<Action> actions, @Nullable Verdict verdict) {}

    /** What the node knows at the time of a step. Most steps read little of it, so it is not copied. */
    interface Facts {
        ProbeTimes times();

        /** {@return whether the member is live or paused} */
        boolean isLive();

        /** {@return whether the member is live or paused, and both it and this node have a life line} */
        boolean isOnRing();

        long heartbeat();

        long silenceMillis();

        /** {@return phi divided by the threshold, or NaN} */
        double suspicion();

        Line incomingLine();

        /** {@return whether ICMP has answered {@link Action#TEST_UDP_PORT}} A test is read at most once. */
        boolean isUdpPortClosed();

        boolean hasSuccessor();

        boolean hasOwnReport();

        boolean hasThirdMember();

        /** {@return whether the member is among the few that are probed at a time after {@link Evidence#RESUMED}} */
        boolean hasTurn();

        /** {@return how many datagrams this node has received from anyone} */
        long datagrams();
    }

    private final Facts facts;
    private final Silence silence = new Silence();
    private final Pause pause = new Pause();
    private final Resume resume = new Resume();
    private final Crash crash = new Crash();

    // The step in progress
    private final List<Action> actions = new ArrayList<>();
    private @Nullable Verdict verdict;
    private long nowMillis;

    Suspect(Facts facts) {
        this.facts = facts;
    }

    static boolean isHalfway(double suspicion) {
        return suspicion > 0.5;
    }

    Step step(Evidence evidence, long nowMillis) {
        this.nowMillis = nowMillis;
        actions.clear();
        verdict = null;
        switch (evidence) {
            case NEIGHBOUR -> silence.watch(false);
            case SILENCE_REPORTED -> silence.watch(true);
            case UNWATCHED -> silence.unwatch();
            case HALFWAY -> actions.add(Action.KNOCK);
            case RESUMED -> resume.begin();
            case CRASH_REPORTED -> crash.begin(Cause.REPORTED);
            case LINE_CLOSED -> crash.begin(Cause.CLOSED);
            case LINE_REFUSED -> checkRefusal();
            case LINE_RESPONDED -> {
                crash.refutations = 0;
                silence.wasConnected = silence.isWatched;
                silence.responded();
            }
            case KNOCK_ACCEPTED -> {
                if (silence.awaitsResponse() || isHalfway(facts.suspicion())) {
                    pause.begin();
                }
                resume.close();
                silence.responded();
            }
            case KNOCK_REFUSED -> {
                if (silence.isReported && !silence.wasConnected) {
                    checkRefusal();
                }
                silence.responded();
            }
            case IDENTIFIED_SUCCESSOR -> crash.end(Verdict.REPLACED);
            case IDENTIFIED_NO_SUCCESSOR -> crash.retryIf(crash.isOutdated);
            case IDENTIFY_CLOSED -> crash.retryIf(true);
            case IDENTIFY_REFUSED -> crash.refused();
            case IDENTIFY_FAILED -> crash.end(null);
            case DATAGRAM -> crash.hasDatagram = true;
            case TIMER -> next().onTimer();
        }
        return new Step(List.copyOf(actions), verdict);
    }

    /**
     * Takes note of a heartbeat that a datagram may have brought, and {@return whether {@link #dueMillis} may have changed} The timer
     * would do the same, but would have to wake an idle node for it.
     */
    boolean postpone(long nowMillis) {
        this.nowMillis = nowMillis;
        return silence.postpone();
    }

    /** {@return the time of the next {@link Evidence#TIMER}, or {@link #NEVER}} */
    long dueMillis() {
        return next().dueMillis;
    }

    /** {@return whether there is nothing to remember about the member} */
    boolean isSettled() {
        return !silence.isWatched && dueMillis() == NEVER;
    }

    boolean mayBePaused() {
        return pause.isOpen();
    }

    boolean mayHaveCrashed() {
        return crash.isOpen();
    }

    boolean isUnseenSinceResume() {
        return resume.isOpen();
    }

    void cancelResume() {
        resume.close();
    }

    /** {@return the cause of the latest crash check} */
    Cause cause() {
        return crash.cause;
    }

    /** A firewall that begins to reject everything closes both ports, as a crash does. But it leaves a neighbour's own life line open. */
    private void checkRefusal() {
        if (facts.incomingLine() == Line.NONE) {
            crash.begin(Cause.REFUSED);
        }
    }

    private Check next() {
        return crash.orEarlier(pause).orEarlier(silence).orEarlier(resume);
    }

    private abstract class Check {
        long dueMillis = NEVER;

        /** Takes the next step, which sets a new time or closes the check. */
        abstract void onTimer();

        final void after(long millis) {
            dueMillis = nowMillis + millis;
        }

        final void close() {
            dueMillis = NEVER;
        }

        final boolean isOpen() {
            return dueMillis != NEVER;
        }

        final Check orEarlier(Check other) {
            return other.dueMillis < dueMillis ? other : this;
        }
    }

    /**
     * Is its machine lost? Only the two neighbours watch all the time, because only they know that the peer port is open. They report
     * the member early, so that the checks of the others overlap with theirs. Each member decides on its own probes.
     */
    private final class Silence extends Check {
        private static final int PROBES_BEFORE_REPORT = 4;
        private static final int PROBES = 18;

        /** These probes follow the evidence that this node's own network works, which may have returned just now. */
        private static final int LAST_PROBES = 5;

        /** A peer port that stopped responding this long before the last heartbeat is blocked, and its silence says nothing. */
        private static final long BLOCKED_MILLIS = ProbeTimes.KEEP_ALIVE_MILLIS + 2_000;

        boolean isWatched;
        boolean wasConnected;
        boolean isReported;
        private long respondedMillis;
        private int probes;
        private long datagramsAtFirstKnock;

        void watch(boolean isReportedNow) {
            if (!isWatched) {
                isWatched = true;
                // A heartbeat that was still being relayed may have revived it, and no new connection can succeed then.
                wasConnected = facts.hasOwnReport();
                respondedMillis = nowMillis;
            }
            boolean isNews = !isOpen() || (isReportedNow && !isReported);
            if (isNews && probes == 0 && facts.times().detectsSilence()) {
                after(1);
            }
            isReported = isReportedNow;
        }

        void unwatch() {
            isWatched = false;
            isReported = false;
            wasConnected = false;
            probes = 0;
            close();
        }

        boolean awaitsResponse() {
            return probes > 0 && facts.silenceMillis() >= facts.times().overdueMillis() / 2;
        }

        void responded() {
            respondedMillis = nowMillis;
            if (probes > 0) {
                rest(facts.times().overdueMillis());
            }
        }

        /** Small gains are left out, so that a busy node does not move the timer for each datagram. */
        boolean postpone() {
            if (!isOpen() || probes > 0) {
                return false;
            }
            ProbeTimes times = facts.times();
            long earlyMillis = earlyMillis(times, facts.silenceMillis());
            boolean isWorthIt = earlyMillis > Math.max(0, dueMillis - nowMillis) + times.probeMillis()
                    && times.detectsSilence()
                    && !facts.hasOwnReport();
            if (isWorthIt) {
                after(earlyMillis);
            }
            return isWorthIt;
        }

        private long earlyMillis(ProbeTimes times, long silenceMillis) {
            return times.overdueMillis() / (isReported ? 2 : 1) - silenceMillis;
        }

        @Override
        void onTimer() {
            ProbeTimes times = facts.times();
            long silenceMillis = facts.silenceMillis();
            long earlyMillis = earlyMillis(times, silenceMillis);
            boolean isWitness = wasConnected && nowMillis - respondedMillis - silenceMillis <= BLOCKED_MILLIS;
            if (!times.detectsSilence()) { // the detector mode has been changed
                unwatch();
                actions.add(Action.WITHDRAW_REPORT);
            } else if (earlyMillis > 0) {
                rest(Math.max(earlyMillis, times.probeMillis() / 4));
            } else if (!facts.isOnRing() || !(isWitness || isReported) || mayBeCutOff()) {
                rest(times.overdueMillis());
            } else if (probes < PROBES) {
                probe(isWitness);
                after(times.probeMillis());
            } else {
                close();
                verdict = Verdict.UNREACHABLE;
            }
        }

        /** Of two members, neither can know which one is cut off, and it makes no difference. */
        private boolean mayBeCutOff() {
            return probes == PROBES - LAST_PROBES
                    && facts.datagrams() == datagramsAtFirstKnock
                    && facts.hasThirdMember();
        }

        private void probe(boolean isWitness) {
            if (probes <= 1) {
                datagramsAtFirstKnock = facts.datagrams();
            }
            // A report stands for the probes that preceded it.
            int before = isReported ? Math.max(probes, PROBES_BEFORE_REPORT) : probes;
            probes = before + 1;
            // Usually the heartbeat is merely late, and a keep-alive costs least.
            actions.add(before == 0 ? Action.KEEP_ALIVE : Action.KNOCK);
            if (isWitness && before > 0) {
                actions.add(Action.SYN);
            }
            if (isWitness && before == PROBES_BEFORE_REPORT) {
                actions.add(Action.REPORT_SILENCE);
            }
        }

        private void rest(long millis) {
            probes = 0;
            after(millis);
            if (!pause.isOpen() && facts.hasOwnReport()) {
                actions.add(Action.WITHDRAW_REPORT);
            }
        }
    }

    /**
     * Is it paused? One accepted connection counts for the whole pause. A paused process does not empty its accept queue, and would
     * look lost if all members kept filling it.
     */
    private final class Pause extends Check {
        private static final long POLL_MILLIS = 50;

        /** A running member has this many polls to respond. Every second one sends a SYN. */
        private static final int POLLS_TO_RESPOND = 6;

        private long polls;
        private long silenceMillis;

        void begin() {
            if (!isOpen() && facts.times().detectsPauses()) {
                polls = 0;
                silenceMillis = 0;
                actions.add(Action.EXCUSE);
                onTimer();
            }
        }

        @Override
        void onTimer() {
            long earlierMillis = silenceMillis;
            silenceMillis = facts.silenceMillis();
            if (silenceMillis < earlierMillis
                    || !facts.isLive()
                    || !facts.times().detectsPauses()) {
                close();
                verdict = Verdict.NOT_PAUSED;
                return;
            }
            if (polls == POLLS_TO_RESPOND && silence.wasConnected) {
                actions.add(Action.REPORT_PAUSE);
            }
            if (polls >= POLLS_TO_RESPOND) {
                verdict = facts.suspicion() > 1 ? Verdict.LONG_PAUSED : Verdict.PAUSED;
            } else if (polls % 2 == 0) {
                actions.add(Action.SYN);
            }
            polls++;
            after(POLL_MILLIS);
        }
    }

    /**
     * Was it lost while this node was paused? Phi discounts that pause, and the reports of others have expired. Probes count only once
     * datagrams arrive, because this node's own network may still be down. This works without the life line too.
     */
    private final class Resume extends Check {
        private static final int MAX_STEPS = 40;
        private static final int PROBES = 9;

        /** The first increase of the heartbeat may be an old one. */
        private static final int RISES = 2;

        private long heartbeat;
        private long datagramsBefore;
        private int steps;
        private int rises;
        private int probes;

        void begin() {
            heartbeat = facts.heartbeat();
            datagramsBefore = facts.datagrams();
            steps = 0;
            rises = 0;
            probes = 0;
            onTimer();
        }

        @Override
        void onTimer() {
            if (facts.heartbeat() != heartbeat) {
                heartbeat = facts.heartbeat();
                rises++;
                probes = 0;
            }
            after(facts.times().resumeStepMillis());
            if (steps++ == MAX_STEPS
                    || rises == RISES
                    || !facts.isLive()
                    || !facts.times().detectsSilence()) {
                close();
            } else if (facts.hasTurn()) {
                probe();
            }
        }

        private void probe() {
            if (facts.datagrams() != datagramsBefore && ++probes == PROBES) {
                close();
                verdict = Verdict.UNREACHABLE;
                return;
            }
            actions.add(Action.SYN);
            if (probes > 1 && facts.isOnRing()) {
                actions.add(Action.KNOCK);
            }
        }
    }

    /** Has its process ended? The weaker the {@link Cause}, the more it takes to confirm that. */
    private final class Crash extends Check {
        /** A slower attempt ends the check without a verdict. */
        private static final long CONNECT_MILLIS = 1_000;

        /** The shortest wait for a response to a SYN. It grows with the round trip that the refusal has shown. */
        private static final long RESPONSE_MILLIS = 50;

        private static final long ROUND_TRIPS = 3;

        /** The additional wait if the UDP port is not known to be closed. The result still comes within a second. */
        private static final long PAUSE_MILLIS = 600;

        /** Connecting is retried, because an exiting process may close its connections before its port. */
        private static final int MAX_TRIES = 6;

        private static final long FIRST_RETRY_MILLIS = 10;

        private enum Awaited {
            CONNECTION,
            RETRY,
            /** A response to the SYN, and the result of the port test. */
            UDP_PORT,
            RESPONSE,
            /** A firewall that rejects UDP too imitates a crash, but other members still relay the heartbeats. */
            RELAYED_HEARTBEAT
        }

        Cause cause = Cause.REFUSED;
        /** Whether a life line has closed since the last connection attempt. */
        boolean isOutdated;
        /** How often the heartbeat has risen behind two closed ports. Each time makes a firewall more likely. */
        int refutations;

        boolean hasDatagram;
        private boolean mayBeInFlight;
        private Awaited awaited = Awaited.CONNECTION;
        private int tries;
        private long connectMillis;
        private long responseMillis;
        private long heartbeat;

        void begin(Cause added) {
            if (isOpen() && cause == Cause.REFUSED && added != Cause.REFUSED) {
                end(null);
            }
            if (!isOpen()) {
                cause = added;
                tries = 0;
                connect();
            } else if (added == Cause.CLOSED) {
                cause = added;
                isOutdated = true;
            }
        }

        private void connect() {
            if (!facts.isOnRing()) {
                close();
                return;
            }
            isOutdated = false;
            tries++;
            connectMillis = nowMillis;
            actions.add(Action.IDENTIFY);
            awaited = Awaited.CONNECTION;
            after(CONNECT_MILLIS + facts.times().refusalDelayMillis());
        }

        void retryIf(boolean isInDoubt) {
            end(null);
            if (isInDoubt && tries < MAX_TRIES) {
                awaited = Awaited.RETRY;
                after(FIRST_RETRY_MILLIS << tries);
            }
        }

        void refused() {
            long roundTripMillis = facts.times().roundTripMillis(nowMillis - connectMillis);
            responseMillis = Math.max(RESPONSE_MILLIS, ROUND_TRIPS * roundTripMillis);
            if (cause == Cause.REPORTED) { // the first witness has already waited
                ask(Awaited.RESPONSE, responseMillis);
            } else {
                actions.add(Action.TEST_UDP_PORT);
                ask(Awaited.UDP_PORT, responseMillis);
            }
            mayBeInFlight = true; // its last datagram, which is no response
        }

        private void ask(Awaited next, long millis) {
            hasDatagram = false;
            mayBeInFlight = false;
            heartbeat = facts.heartbeat();
            actions.add(Action.SYN);
            awaited = next;
            after(millis);
        }

        @Override
        void onTimer() {
            switch (awaited) {
                case CONNECTION -> end(null);
                case RETRY -> connect();
                case UDP_PORT, RESPONSE, RELAYED_HEARTBEAT -> judge();
            }
        }

        private void judge() {
            boolean mayBeFirewall = cause == Cause.REFUSED;
            if (!mayBeFirewall && facts.hasSuccessor()) {
                end(Verdict.REPLACED);
            } else if (hasDatagram && mayBeInFlight) {
                ask(awaited, responseMillis);
            } else if (hasDatagram) {
                end(null);
            } else if (awaited == Awaited.UDP_PORT && !facts.isUdpPortClosed()) {
                if (mayBeFirewall) {
                    end(null);
                } else {
                    ask(Awaited.RESPONSE, PAUSE_MILLIS);
                }
            } else if (awaited == Awaited.UDP_PORT && mayBeFirewall && facts.hasThirdMember()) {
                ask(Awaited.RELAYED_HEARTBEAT, facts.times().roundMillis() * Math.max(1, refutations));
            } else if (awaited == Awaited.RELAYED_HEARTBEAT && facts.heartbeat() != heartbeat) {
                refutations++;
                end(null);
            } else if (facts.incomingLine() == Line.IN_USE) {
                end(null); // if that connection closes too, it starts a new check
            } else if (mayBeFirewall) {
                end(Verdict.UNREACHABLE);
                if (verdict != null && !silence.isReported && facts.times().detectsSilence()) {
                    actions.add(Action.REPORT_SILENCE);
                }
            } else {
                end(Verdict.CRASHED);
            }
        }

        void end(@Nullable Verdict found) {
            close();
            actions.add(Action.HANG_UP);
            verdict = facts.isLive() ? found : null; // it may have left gracefully meanwhile
        }
    }
}
