/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Makes the rule for a rolling restart fail with forged histories, and shows where it applies. */
class RestartRulesTest extends ForgedHistory {
    private static final double BEGUN = 190_000;

    /** {@return the successor of member 2} */
    private Life restartTwoVoters() {
        end(one, 50, Ending.CRASHED);
        end(two, 50, Ending.CRASHED);
        start(1, 60);
        assertThat(mustRepair()).isFalse();
        Life successor = start(2, 60);
        assertThat(mustRepair()).isTrue();
        return successor;
    }

    private boolean mustRepair() {
        return RestartRules.mustRepair(history, BEGUN);
    }

    @Test
    void aLostQuorumExcusesTheRestartButNotItsFailure() {
        restartTwoVoters();
        recover("no quorum", false, History.NEVER, null);
        assertThat(RestartRules.check(history, new Faults(history)).checked()).isZero();

        history.rollingRestart = new History.RollingRestart(BEGUN, null);
        assertExcused(Checker.RECOVERY, Reason.NO_MAJORITY);
        assertPasses(Checker.ROLLING_RESTART);

        history.rollingRestart = new History.RollingRestart(BEGUN, "nobody gets the lock");
        recover("no quorum", false, 260_000, null);
        assertFails(Checker.ROLLING_RESTART);
    }

    @ParameterizedTest
    @EnumSource(names = {"RECOVERY", "ROLLING_RESTART"})
    void aLostMemberBlocksTheNextGroupOnlyIfItVanishedWithTheVoters(Checker checker) {
        Life spare = start(4, 2);
        spare.groups.put(3_000.0, first);
        end(three, 50, Ending.CRASHED);
        start(3, 60);
        restartTwoVoters();
        recover("no group", true, 260_000, null);
        history.rollingRestart = new History.RollingRestart(BEGUN, "no group");
        end(spare, 20, Ending.CRASHED);
        assertExcused(checker, Reason.POSSIBLE_VOTER);

        end(spare, 19, Ending.CRASHED);
        assertFails(checker);
    }

    @Test
    void aGroupWithItsVotersMustNotNeedARestart() {
        recover("no quorum", false, History.NEVER, null);
        history.rollingRestart = new History.RollingRestart(BEGUN, null);
        assertFails(Checker.RECOVERY);
    }

    @Test
    void aLowerGenerationProvesNoEnd() {
        restartTwoVoters().hasLowerGeneration = true;
        assertThat(mustRepair()).isFalse();
    }

    @Test
    void aSilentSeedAddressPreventsTheRepair() {
        restartTwoVoters();
        history.seedAddresses.add("vacant");
        assertThat(mustRepair()).isFalse();
    }

    @Test
    void aDurableGroupNeverEnds() {
        restartTwoVoters();
        history.hasDisks = true;
        assertThat(mustRepair()).isFalse();
    }

    @Test
    void aRestartChoosesOnlyBetweenGroupsOfWhichAtMostOneWorks() {
        restartTwoVoters();
        found("second", 70, null, start(4, 60));
        assertThat(mustRepair()).isTrue();

        found("third", 80, null, start(5, 60));
        assertThat(mustRepair()).isFalse();
    }
}
