/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static io.gossip.explorer.Expect.violates;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import org.junit.jupiter.api.Test;

/** What happens to sessions when members start and stop. A test that calls {@code violates} shows an open fault of the product. */
class SessionScenarioTest {
    private static Scenario cluster(int size, Seeds seeds) {
        return Scenario.of(1, size, seeds).withoutConsistentData().startAll();
    }

    @Test
    void aRollingRestartKeepsAllSessions() {
        passes(cluster(3, Seeds.NAME).fill(1, 1_000).restart(1).restart(2).restart(3), Checker.JOIN);
    }

    @Test
    void twoLeavingMembersHandOverToEachOther() {
        violates(
                cluster(3, Seeds.ALL)
                        .sleep(5_000)
                        .pause(3, 10_000)
                        .fill(1, 2_000)
                        .stop(1)
                        .stop(2)
                        .sleep(10_000),
                Checker.DURABILITY);
    }

    @Test
    void aRollingRestartThatBeginsWithTheOnlySeedLosesTheSessions() {
        violates(cluster(2, Seeds.FIRST).fill(1, 100).restart(1).restart(2), Checker.DURABILITY);
    }

    @Test
    void oneSlowSeedNameMakesAMemberReadyWithoutTheSessions() {
        violates(
                cluster(2, Seeds.TWO_NAMES)
                        .fill(1, 100)
                        .delayLookups(2, 10_000, 30_000)
                        .start(3)
                        .awaitReady(3),
                Checker.JOIN);
    }

    @Test
    void aShortPauseDuringAnotherMembersJoinBlocksAllOperations() {
        violates(
                cluster(2, Seeds.ALL)
                        .fill(1, 3_000)
                        .throttle(3, 50_000, 70_000)
                        .start(3)
                        .sleep(3_000)
                        .pause(1, 1_000),
                Checker.LATENCY);
    }
}
