/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.NodeEvent;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.List;

/** The rules for the calls of a {@code NodeListener}. */
final class RosterRules {
    /** A few rounds of gossip. */
    private static final long PROMPT_MILLIS = 5_000;

    /** The longest time to declare a silent member dead, which applies just after a start or a bad network. */
    private static final long DETECTION_MILLIS = 2 * SETTLE_MILLIS;

    private final History history;
    private final Faults faults;
    private final Verdict verdict = new Verdict();

    private RosterRules(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
    }

    static Verdict check(History history, Exemptions exemptions) {
        RosterRules rules = new RosterRules(history, exemptions.faults());
        history.lives.forEach(observer -> history.lives.forEach(other -> rules.check(observer, other)));
        return rules.verdict;
    }

    private void check(Life observer, Life other) {
        List<NodeEvent> events = observer.nodeEvents.stream()
                .filter(event -> event.vertxId().equals(other.vertxId) && event.time() < history.ended)
                .toList();
        for (int i = 0; i < events.size(); i++) {
            NodeEvent event = events.get(i);
            verdict.check(event.isAdded() == (i % 2 == 0), () -> observer + " got " + event + " out of turn");
            if (event.isAdded()) {
                checkNotLate(
                        observer,
                        other,
                        event.time(),
                        i + 1 < events.size() ? events.get(i + 1).time() : History.NEVER);
            } else {
                checkNotEarly(observer, other, event.time());
            }
        }
    }

    /** A running member may be reported only if its link was broken both a whole delay ago and recently. */
    private void checkNotEarly(Life observer, Life other, double left) {
        long delay = observer.options.getNodeLeftDelay().toMillis();
        if (delay > 0 && left < Math.min(observer.leaving, other.leaving)) {
            verdict.judge(
                    wasBroken(observer, other, left - delay) && wasBroken(observer, other, left),
                    Harm.EARLY_NODE_LEFT,
                    Exemptions.Reason.REJECTED.when(faults.areRejected(observer, other, left, left)),
                    () -> observer + " got nodeLeft for the running " + other + " at " + History.format(left)
                            + ", which no fault had hidden for the delay");
        }
    }

    private boolean wasBroken(Life observer, Life other, double time) {
        return faults.isBroken(observer, other, time - SETTLE_MILLIS, time, fault -> true);
    }

    private void checkNotLate(Life observer, Life other, double added, double left) {
        double from = Math.max(added, other.ended);
        double due = from
                + (added + PROMPT_MILLIS < other.leaving && isEvident(observer, other)
                        ? PROMPT_MILLIS
                        : DETECTION_MILLIS + observer.options.getNodeLeftDelay().toMillis());
        if (due < Math.min(observer.leaving, history.ended)
                && !faults.isBroken(observer, observer, from, due, fault -> true)) {
            verdict.check(
                    left <= due,
                    () -> observer + " had no nodeLeft for " + other + " by " + History.format(due)
                            + ", although it ended at " + History.format(other.ended));
        }
    }

    /** {@return whether a process left, or was killed while its witnesses stayed, over working links} */
    private boolean isEvident(Life observer, Life ended) {
        double from = ended.leaving - PROMPT_MILLIS;
        double to = ended.ended + PROMPT_MILLIS;
        boolean isWitnessed = ended.wasKilled
                && ended.options.isLifeLine()
                && !isHiddenByRestart(ended, to)
                && !isHiddenByFault(ended)
                && history.lives.stream()
                        .allMatch(life -> life.equals(ended) || life.leaving > to || life.ended < from);
        return (ended.ending == Life.Ending.STOPPED || isWitnessed)
                && !faults.isTouched(ended, from, to)
                && !faults.isTouched(observer, from, to);
    }

    /** Each member confirms a crash by a refusal of the peer port, so the links of the host matter beyond the end of the process. */
    private boolean isHiddenByFault(Life ended) {
        return history.disturbances.stream()
                .anyMatch(fault -> fault.hits(ended)
                        && fault.overlaps(ended.ended, ended.ended + History.CONFIRMATION_MILLIS)
                        && hidesRefusal(fault.step()));
    }

    private static boolean hidesRefusal(Step step) {
        Action action = step.action();
        return action == Action.BLOCK_PEER_PORT
                || action == Action.ISOLATE
                || action == Action.SUSPEND
                || ((action == Action.LOSE || action == Action.DELAY) && Faults.hides(step));
    }

    /** A crash is confirmed only by a silent gossip port or by a newer generation. */
    private boolean isHiddenByRestart(Life ended, double until) {
        return history.lives.stream()
                .anyMatch(life -> life.hasLowerGeneration
                        && life.address.equals(ended.address)
                        && life.started >= ended.ended
                        && life.started <= until);
    }
}
