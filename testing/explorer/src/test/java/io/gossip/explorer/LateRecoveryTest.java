/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.RandomScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeds with default settings in which an outage rightly outlasts its fault. */
@Tag("slow")
class LateRecoveryTest {
    @Test
    void durableVotersAtNewAddressesResumeAfterTheirNextLookup() {
        run(149_567_176_809_469L);
    }

    @Test
    void twoMembersThatHaveGivenUpTheirVotesWaitUntilTheyReachTheThird() {
        run(149_567_176_809_687L);
    }

    @Test
    void aMemberWhoseGossipWasBlockedDetectsALostMachineAfterwards() {
        run(149_567_176_809_695L);
    }

    @Test
    void aMemberWhoseLogSeemsToComeFromALaterVersionStartsWithAnEmptyDirectory() {
        run(602_159_477_468_019L);
    }

    @Test
    void aClearBehindALongPartitionDoesNotReachTheOtherSide() {
        passes(Runner.run(RandomScenario.of(602_159_477_468_111L, true)), Checker.EXPIRY);
    }

    @Test
    void aBootstrapWaitsForLostMachinesThatOnlyEarlierMembersHaveMet() {
        run(602_159_477_468_115L);
    }

    @Test
    void theLargerSideOfAPartitionWaitsIfACutLinkDividesIt() {
        run(602_159_477_468_425L);
    }

    @Test
    void aPauseProlongsTheFailuresThatFollowNodeLeftWithoutAQuorum() {
        passes(Runner.run(RandomScenario.of(602_159_477_468_427L, true)), Checker.WAITING_OPERATIONS);
    }

    @Test
    void aConsumerWhoseNodeIsClosedCannotReplyToANewCaller() {
        passes(Runner.run(RandomScenario.of(230_207_895_609_383L, true)), Checker.CONSUMER_REQUESTS);
    }

    private static void run(long seed) {
        passes(Runner.run(RandomScenario.of(seed, true)), Checker.AVAILABILITY);
    }
}
