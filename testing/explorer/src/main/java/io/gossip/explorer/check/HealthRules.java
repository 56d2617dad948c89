/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Probe;
import io.gossip.explorer.scenario.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rules that say when a health check must fail, when it must pass, and when it must list a problem. */
final class HealthRules {
    /** A timer is due within a second, counts as late after two more, and is then watched for half a second. */
    private static final long UNREADY_MILLIS = 4_500;

    private static final long DEAD_MILLIS = UNREADY_MILLIS + 2_000;

    /** The running time that a loop gets to run its timers after a stall. */
    private static final long THAW_MILLIS = 100;

    private HealthRules() {}

    static Verdict checkAlarms(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Probe probe : history.probes) {
            if (probe.isClosed()) {
                verdict.check(!probe.isReady(), () -> probe + ", although its node was closed");
            } else if (probe.time() < probe.life().leaving) {
                checkHold(probe, verdict);
                for (Disturbance fault : history.disturbances) {
                    if (fault.hits(probe.life()) && fault.overlaps(probe.time(), probe.time())) {
                        checkAlarm(probe, fault, history, exemptions.faults(), verdict);
                    }
                }
            }
        }
        return verdict;
    }

    private static void checkHold(Probe probe, Verdict verdict) {
        Life life = probe.life();
        if (probe.time() == life.passedReadiness && life.wasReleasedBesideOthers) {
            verdict.check(
                    !probe.problems().contains("missing_voter"),
                    () -> probe + ", although it had been held beside serving members");
        }
    }

    private static void checkAlarm(Probe probe, Disturbance fault, History history, Faults faults, Verdict verdict) {
        Life life = probe.life();
        double from = Math.max(life.ready, fault.from());
        double millis = probe.time()
                - from
                - faults.frozenMillis(List.of(life), Action::freezesApplication, from, probe.time(), 0);
        Action action = fault.step().action();
        if (action == Action.STALL_NODE && millis >= UNREADY_MILLIS) {
            verdict.check(
                    !probe.isReady() && (millis < DEAD_MILLIS || !probe.isAlive()),
                    () -> probe + ", although its node had been stalled since " + History.format(from));
        } else if (action == Action.ISOLATE
                && history.isOrdinary
                && millis >= UNREADY_MILLIS
                && mustWait(life, fault, probe.time(), history)) {
            verdict.check(
                    !probe.isReady(),
                    () -> probe + ", although it had reached no majority since " + History.format(from));
        } else if (action == Action.ISOLATE && history.isOrdinary && millis >= Checker.SETTLE_MILLIS) {
            verdict.check(
                    !probe.problems().isEmpty(),
                    () -> probe + ", although it had been cut off since " + History.format(from));
        }
    }

    /** {@return whether an outage is still short, and has cut a data member off from two others that it had served with} */
    private static boolean mustWait(Life life, Disturbance outage, double time, History history) {
        double settled = outage.from() - Faults.RECONNECT_MILLIS;
        List<Life> serving = history.dataLives().stream()
                .filter(other -> other.serves(settled, time))
                .toList();
        return time <= outage.from() + Hiccup.MAX_ABSENCE_MILLIS && serving.contains(life) && serving.size() >= 3;
    }

    static Verdict checkPasses(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        if (history.hasStalled) {
            verdict.check(false, () -> "A rollout did not go on after its fault");
        }
        Faults faults = exemptions.faults();
        Map<Life, Double> firstProbes = new HashMap<>();
        for (Probe probe : history.probes) {
            Life life = probe.life();
            double time = probe.time();
            double joined = Math.min(life.ready, firstProbes.computeIfAbsent(life, first -> time));
            verdict.check(
                    probe.isAlive() || faults.hasJustStalled(life, time, THAW_MILLIS),
                    () -> probe + ", although its node was running");
            if (!probe.isReady() && time < life.leaving) {
                boolean hasBeenReady = life.passedReadiness < time;
                verdict.check(
                        !hasBeenReady || !probe.problems().contains("start_held"),
                        () -> probe + ", although it had been ready");
                verdict.check(
                        !probe.problems().equals(List.of("group_unavailable")),
                        () -> probe + ", although it could serve sessions");
                double since = hasBeenReady ? time : time - Checker.SETTLE_MILLIS;
                if (history.isOrdinary && joined <= since) {
                    verdict.judge(
                            false,
                            Harm.FAILURE,
                            hasBeenReady
                                    ? exemptions.progress.forUnreadiness(life, time)
                                    : Exemptions.Reason.CUT_OFF.when(faults.isTouched(life, since, time)
                                            || faults.hasLookupFault(time - Checker.SETTLE_MILLIS, time)),
                            () -> probe + ", although no fault kept it from serving");
                }
            }
        }
        return verdict;
    }
}
