/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.Life;

/**
 * The announcements of one process about itself, and what the others conclude from it. They hand data and votes only to a member that serves, and
 * bootstrap or recover a group if its voters have certainly ended.
 */
public final class LifeCycleInvariants {
    /** The stages that a process announces, in their order. */
    public enum Stage {
        HELD,
        SERVING,
        DRAINING,
        LEFT
    }

    private final Life life;
    private final Findings findings;
    private Stage stage = Stage.HELD;

    public LifeCycleInvariants(Life life, Findings findings) {
        this.life = life;
        this.findings = findings;
    }

    /** Notes what a process announces, from the end of its start on. */
    public void announces(Stage now) {
        Stage before = stage;
        stage = now;
        if (now != before) {
            findings.check(
                    Checker.LIFE_CYCLE, now.compareTo(before) > 0, () -> life + " went from " + before + " to " + now);
        }
    }

    /** Notes that the process acts for the cluster, as one that has left must not. */
    public void acts(boolean hasLeft, String what) {
        findings.check(Checker.LIFE_CYCLE, !hasLeft, () -> life + " " + what + " after it had announced its leave");
    }

    /** Notes whether an observer takes this process, which is running, for one that has certainly ended. */
    public void isJudged(Life observer, boolean asEnded, boolean hasLeft) {
        findings.judge(
                Checker.CERTAIN_ENDS,
                hasLeft || !asEnded,
                Reason.LOWER_GENERATION.when(life.hasLowerGeneration && !observer.met.containsKey(life)),
                () -> observer + " is certain that " + life + " has ended, but it runs and has not left");
    }
}
