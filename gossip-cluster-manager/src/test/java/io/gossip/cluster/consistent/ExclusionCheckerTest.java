/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Member a holds the lock from second 1 to 10. */
class ExclusionCheckerTest {
    private static final LockHold FIRST = hold("a", 7, 1, 10);
    private static final LockHold OVERLAPPING = hold("b", 8, 6, 7);

    @Test
    void acceptsHoldersInTurnAndHoldersOfDifferentLocks() {
        LockHold otherLock = new LockHold("other", "c", 9, 0, nanos(2), nanos(20));

        assertThat(new ExclusionChecker(List.of(FIRST, hold("b", 8, 11, 12), otherLock), List.of()).check())
                .isEqualTo(new ExclusionChecker.Verdict(List.of(), 0, 0));
    }

    @Test
    void findsAnOverlapOfRunningHolders() {
        assertThat(check().violations()).hasSize(1);
    }

    @Test
    void findsAnOverlapBehindAHolderThatSawItsGrantLate() {
        List<LockHold> holds = List.of(FIRST, hold("b", 8, 20, 20.1), hold("c", 9, 6, 7));

        ExclusionChecker.Verdict verdict = new ExclusionChecker(holds, List.of(pause("b", 2, 20, true))).check();

        assertThat(verdict.violations()).singleElement().asString().startsWith(FIRST.toString());
        assertThat(verdict.frozen()).isOne();
    }

    @Test
    void countsFrozenAndStalledHoldersSeparately() {
        assertThat(check(pause("a", 2, 9.9, true), pause("a", 2, 9.9, false)))
                .isEqualTo(new ExclusionChecker.Verdict(List.of(), 1, 0));
        assertThat(check(pause("a", 2, 9.9, false))).isEqualTo(new ExclusionChecker.Verdict(List.of(), 0, 1));
    }

    @Test
    void reportsAHolderThatKeepsTheLockAfterItResumes() {
        assertThat(check(pause("a", 2, 8, true)).violations()).hasSize(1);
    }

    @Test
    void reportsAHolderThatPausesOnlyAfterTheNextGrant() {
        assertThat(check(pause("a", 7, 10, true)).violations()).hasSize(1);
    }

    @Test
    void reportsAnOverlapDuringAnotherMembersPause() {
        assertThat(check(pause("b", 2, 10, true)).violations()).hasSize(1);
    }

    @Test
    void letsTheLockBecomeFreeEarlyOnlyIfItsHolderPaused() {
        assertThat(unlockNanos(pause("b", 3, 9, true))).isEqualTo(nanos(10));
        assertThat(unlockNanos(pause("a", 3, 9, true))).isEqualTo(nanos(3));
    }

    private static long unlockNanos(Pause pause) {
        return new ExclusionChecker(List.of(FIRST), List.of(pause))
                .operations()
                .get(1)
                .callNanos();
    }

    private static ExclusionChecker.Verdict check(Pause... pauses) {
        return new ExclusionChecker(List.of(FIRST, OVERLAPPING), List.of(pauses)).check();
    }

    private static LockHold hold(String member, long token, double grantSeconds, double endSeconds) {
        return new LockHold("lock", member, token, 0, nanos(grantSeconds), nanos(endSeconds));
    }

    private static Pause pause(String member, double beginSeconds, double endSeconds, boolean frozen) {
        return new Pause(member, nanos(beginSeconds), nanos(endSeconds), frozen);
    }

    private static long nanos(double seconds) {
        return (long) (seconds * 1e9);
    }
}
