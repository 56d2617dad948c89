/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.history.Operation.Kind.MAP_PUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.CacheCall;
import io.gossip.explorer.history.CacheCall.Method;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Subscription;
import io.gossip.explorer.invariant.LifeCycleInvariants;
import io.gossip.explorer.run.Tolerance;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The exemptions for known limits of the product. Each checker fails just outside its exemption. */
class KnownLimitsTest extends ForgedHistory {
    @Test
    void aStopUnderWayOverlapsOnlyIfItBeganWithinASecondOfASuspend() {
        Hold stopping = hold(one, 1, 40, 54.2);
        hold(two, 2, 54.1, 60);
        stopping.stopping = 54_000;
        disturb(Action.PAUSE, 1, 0, 50, 3);
        assertFails(Checker.EXCLUSION);
        disturb(Action.SUSPEND, 1, 0, 50, 3);
        assertExcused(Checker.EXCLUSION, Reason.STOPPING_AFTER_SUSPEND);
        stopping.stopping++;
        assertFails(Checker.EXCLUSION);
    }

    @ParameterizedTest
    @CsvSource({
        "LOCK, 300, true, true",
        "LOCK, 299, true, false",
        "LOCK, 300, false, false",
        "MAP_PUT, 300, true, false"
    })
    void aSlowDiskCostsOnlyALockRequestThatMeetsTheLossOfTheLeader(
            Operation.Kind kind, int flushMillis, boolean isLeaderCutOff, boolean isExcused) {
        fail(two, 50, kind, null).returned = 53_000;
        slowDiskOfThree(flushMillis);
        disturb(Action.ISOLATE, 1, 0, isLeaderCutOff ? 51 : 54, 10);

        if (isExcused) {
            assertExcused(Checker.AVAILABILITY, Reason.SLOW_DISK);
        } else {
            assertFails(Checker.AVAILABILITY);
        }
    }

    @Test
    void aSlowDiskThatTheMajorityNeedsCostsALockRequestOnlyWhileTheVotersChange() {
        fail(two, 50, Operation.Kind.LOCK, null).returned = 53_000;
        slowDiskOfThree(300);
        first.voters.put(10_000.0, voters(one, three));
        assertFails(Checker.AVAILABILITY);
        first.voters.put(52_000.0, voters(one, two, three));
        assertExcused(Checker.AVAILABILITY, Reason.SLOW_DISK);
        first.voters.put(10_000.0, voters(one, two));
        assertFails(Checker.AVAILABILITY);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aSlowDiskExcusesNeitherARestartNorALateFailureNorOneAfterItsEnd(int change) {
        Operation request = fail(two, 50, Operation.Kind.LOCK, null);
        request.returned = 53_000;
        slowDiskOfThree(300);
        first.voters.put(10_000.0, voters(one, three));
        first.voters.put(52_000.0, voters(one, two, three));
        assertExcused(Checker.AVAILABILITY, Reason.SLOW_DISK);

        switch (change) {
            case 0 -> {
                Life restarted = start(1, 10);
                restarted.groups.put(10_000.0, first);
                first.voters.put(52_000.0, voters(restarted, three));
            }
            case 1 -> request.returned = 53_300;
            default -> history.disturbances.get(0).cutShort(52_699);
        }
        assertFails(Checker.AVAILABILITY);
    }

    private void slowDiskOfThree(int flushMillis) {
        history.disturbances.add(new Disturbance(new Step(Action.SLOW_DISK, 3, flushMillis, 6_000), Set.of(), 49_000));
    }

    @ParameterizedTest
    @CsvSource({"true, false, 0", "false, false, 1", "true, true, 1"})
    void aLowerGenerationLooksEndedOnlyUntilItIsSeenLive(boolean isLower, boolean wasSeen, int violations) {
        Findings findings = new Findings(() -> 0);
        one.hasLowerGeneration = isLower;

        new LifeCycleInvariants(one, findings).isJudged(wasSeen ? two : startAlone(4, 0), true, false);

        assertThat(findings.verdicts().values())
                .singleElement()
                .satisfies(verdict -> assertThat(verdict.violations()).hasSize(violations));
    }

    @ParameterizedTest
    @CsvSource({
        "PAUSE, 40, 43, true",
        "PAUSE, 40, 41, false", // the sender has heard another member for 2 s
        "PAUSE, 13, 43, false", // it has run for over 30 s since the crash
        "STALL_APPLICATION, 40, 43, false"
    })
    void aFrozenSenderMissesACrashOnlyUntilItHearsAnotherMember(
            Action freeze, long frozenSeconds, long aloneSeconds, boolean isExcused) {
        end(three, 10, Ending.CRASHED);
        disturb(freeze, 2, 0, 10, frozenSeconds);
        disturb(Action.ISOLATE, 1, 0, 10, aloneSeconds);
        failRequest(two, three, 53.1);

        if (isExcused) {
            assertExcused(Checker.AVAILABILITY, Reason.RESUMED_ALONE);
        } else {
            assertFails(Checker.AVAILABILITY);
        }
    }

    @Test
    void aLaterIsolationDoesNotExcuseASenderThatHasHadContactSinceItsPause() {
        end(three, 10, Ending.CRASHED);
        disturb(Action.PAUSE, 2, 0, 10, 40);
        disturb(Action.ISOLATE, 1, 0, 53, 10);
        failRequest(two, three, 60);

        assertFails(Checker.AVAILABILITY);
    }

    private void failRequest(Life sender, Life owner, double seconds) {
        owner.nodeId = "owner";
        fail(sender, seconds, Operation.Kind.KEYED_REQUEST, "body").owner = owner.nodeId;
    }

    @Test
    void aSuspendProlongsTheWaitForABootstrapByItsOwnLength() {
        Life waiting = start(4, 0);
        Tolerance.NO_WAITS.applyTo(waiting.options);
        disturb(Action.SUSPEND, 4, 0, 10, 30);
        Operation write = fail(waiting, 1, MAP_PUT, "value");
        write.returned = waiting.ready + 120_000 + 30_000 + 15_000;
        assertExcused(Checker.LATENCY, Reason.SUSPENDED_WAIT);
        write.returned++;
        assertFails(Checker.LATENCY);
    }

    @Test
    void aPairReplacesItsGroupWithoutACopyOnlyIfThatNeverHadALeader() {
        first.copied.clear();
        first.voters.put(first.born, new Group.Voters(Set.of(one, two), Set.of(one, two), null));
        found("second", 50, first, one);
        assertFails(Checker.SUCCESSION);
        end(two, 40, Ending.STOPPED);
        assertExcused(Checker.SUCCESSION, Reason.NEVER_LED);
        first.voters.put(2_000.0, voters(two, one));
        assertFails(Checker.SUCCESSION);
    }

    @Test
    void oneLostDirectoryCostsTheQuorumOnlyBesideAVoterThatNeverJoined() {
        history.hasDisks = true;
        succeed(one, 10, MAP_PUT, "value", null);
        end(three, 0.5, Ending.CRASHED);
        three.groups.clear();
        end(one, 50, Ending.CRASHED);
        recover("no quorum", false, 190_000, null);
        assertFails(Checker.QUORUM);
        assertFails(Checker.RECOVERY);

        one.lostDisk = 60_000;
        assertExcused(Checker.QUORUM, Reason.NEVER_JOINED);
        assertExcused(Checker.RECOVERY, Reason.NEVER_JOINED);

        three.ended = 2_000;
        three.groups.put(first.born, first);
        assertFails(Checker.QUORUM);
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aClearMissesAnEntryOnlyUntilItsMemberHasMetTheWriter() {
        history.cacheCalls.add(new CacheCall(Method.PUT, one, false, 0, 60_000, 50_000, 50_001, false));
        history.cacheCalls.add(new CacheCall(Method.CLEAR, two, false, 0, 60_000, 51_000, 51_001, false));
        history.cacheCalls.add(new CacheCall(Method.GET, three, false, 0, 60_000, 52_000, 52_001, true));
        one.met.put(two, 51_500.0);
        assertExcused(Checker.EXPIRY, Reason.STRANGERS);
        one.met.put(two, 45_000.0);
        assertFails(Checker.EXPIRY);
    }

    @Test
    void aHiccupLosesPublicationsOnlyIfAFirewallForgetsTheirConnectionMeanwhile() {
        disturb(Action.ISOLATE, 1, 0, 100, 20);
        Subscription consumer = new Subscription(one, "news");
        consumer.registered = 0;
        history.subscriptions.add(consumer);
        history.messages.add(new BusMessage(BusMessage.Mode.PUBLISH, two, "news", 101_000));
        history.forgotten.add(new History.Forgotten(List.of(one.address, two.address), 125_000));
        history.forgotten.add(new History.Forgotten(List.of(two.address, one.address), 99_999));
        history.forgotten.add(new History.Forgotten(List.of(two.address, one.address), 142_001));
        assertFails(Checker.WAITING_MESSAGES);
        history.forgotten.add(new History.Forgotten(List.of(two.address, one.address), 125_000));
        assertExcused(Checker.WAITING_MESSAGES, Reason.FORGOTTEN_CONNECTION);
    }

    @Test
    void anElectionOutlastsALockRequestOnlyAfterTwoFalseAlarmsAndWithTheSetting() {
        Tolerance.NONE.applyTo(one.options);
        Tolerance.NONE.applyTo(three.options);
        end(one, 50, Ending.CRASHED);
        fail(two, 50, Operation.Kind.LOCK, null);
        disturb(Action.PAUSE, 1, 0, 20, 3);
        disturb(Action.PAUSE, 3, 0, 25, 3);
        assertFails(Checker.AVAILABILITY);
        disturb(Action.PAUSE, 1, 0, 30, 3);
        assertExcused(Checker.AVAILABILITY, Reason.ADAPTED_ELECTION);
        Tolerance.NO_WAITS.applyTo(two.options);
        assertFails(Checker.AVAILABILITY);
    }
}
