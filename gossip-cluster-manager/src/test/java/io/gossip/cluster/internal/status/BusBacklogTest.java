/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.status.BusBacklog.Account;
import org.junit.jupiter.api.Test;

class BusBacklogTest {
    private static final int COST = 1_000;
    private static final int LENGTH = COST - BusBacklog.OVERHEAD_BYTES;
    private static final int LIMIT = 1_000 * COST;

    private final BusBacklog backlog = BusBacklog.of((long) LIMIT, 8L * LIMIT, () -> 0);

    private static int fill(Account account) {
        int accepted = 0;
        while (accepted < 10_000 && account.tryAdd(LENGTH)) {
            accepted++;
        }
        return accepted;
    }

    private static Account bursting(BusBacklog backlog) {
        Account account = backlog.newAccount();
        account.allowBursts(true);
        return account;
    }

    @Test
    void anExplicitLimitAlsoAppliesToBursts() {
        assertThat(fill(bursting(backlog))).isEqualTo(1_000);
    }

    @Test
    void burstsExceedTheDefaultLimitUpToOneCeilingForAll() {
        BusBacklog byDefault = BusBacklog.of(null, 8L * LIMIT, () -> 0);

        assertThat(fill(byDefault.newAccount())).isEqualTo(1_000);
        assertThat(fill(bursting(byDefault))).isEqualTo(1_000);
        for (int members = 1; members <= 50; members++) {
            assertThat(fill(bursting(byDefault))).isPositive();
            assertThat(byDefault.usage().queuedBytes()).isLessThanOrEqualTo(LIMIT * 5L / 2 + (long) members * COST);
        }
    }

    @Test
    void oneMemberCanUseTheLimitAndLeavesRoomForABurstToAnother() {
        assertThat(fill(backlog.newAccount())).isEqualTo(1_000);
        assertThat(fill(backlog.newAccount())).isEqualTo(251);
    }

    @Test
    void manyHungMembersStayWithinTheReserveAndNeverBlockAnEmptyQueue() {
        for (int members = 1; members <= 50; members++) {
            assertThat(fill(backlog.newAccount())).isPositive();
            assertThat(backlog.usage().queuedBytes()).isLessThanOrEqualTo(LIMIT * 3L / 2 + (long) members * COST);
        }
    }

    @Test
    void aSingleMessageMayBeLargerThanTheLimit() {
        Account account = backlog.newAccount();

        assertThat(account.tryAdd(2 * LIMIT)).isTrue();
        assertThat(account.tryAdd(LENGTH)).isFalse();
        account.remove(2 * LIMIT);
        assertThat(account.tryAdd(LENGTH)).isTrue();
    }

    @Test
    void writesThatEndAfterTheirConnectionAreNotRemovedTwice() {
        Account account = backlog.newAccount();
        fill(account);

        account.close();
        account.remove(LENGTH);

        assertThat(backlog.usage().queuedBytes()).isZero();
    }

    @Test
    void aRejectionNamesTheMissingFlagIfThatWouldAllowBursts() {
        BusBacklog byDefault = BusBacklog.of(null, 8L * LIMIT, () -> 0);
        byDefault.burstsNeed("--flag");
        backlog.burstsNeed("--flag");

        assertThat(byDefault.rejected("b")).contains("--flag").doesNotContain(String.valueOf(2 * LIMIT));
        assertThat(byDefault.problem().orElseThrow().message()).contains("--flag");
        assertThat(backlog.rejected("b")).doesNotContain("--flag");
    }
}
