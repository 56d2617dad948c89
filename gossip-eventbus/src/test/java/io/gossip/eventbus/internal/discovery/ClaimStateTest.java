/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.discovery.ClaimState.Event;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimStateTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # state,     REJECT,  WITHDRAW,    EXPIRE,      SETTLE,  FORGET
            ACTIVE,      ENDED,   WITHDRAWING, EXPIRING,    ACTIVE,  ACTIVE
            WITHDRAWING, ENDED,   WITHDRAWING, WITHDRAWING, ENDED,   WITHDRAWING
            EXPIRING,    EXPIRED, EXPIRING,    EXPIRING,    EXPIRED, WITHDRAWING
            EXPIRED,     EXPIRED, EXPIRED,     EXPIRED,     EXPIRED, ENDED
            ENDED,       ENDED,   ENDED,       ENDED,       ENDED,   ENDED
            """)
    void eachEventLeadsToTheStateInTheTable(
            ClaimState state,
            ClaimState rejected,
            ClaimState withdrawn,
            ClaimState expired,
            ClaimState settled,
            ClaimState forgotten) {
        assertThat(Arrays.stream(Event.values()).map(state::after))
                .containsExactly(rejected, withdrawn, expired, settled, forgotten);
    }

    @Test
    void aClaimExpectsRequestsUntilItsWithdrawalIsComplete() {
        assertThat(ClaimState.values())
                .filteredOn(ClaimState::expectsRequests)
                .containsExactly(ClaimState.ACTIVE, ClaimState.WITHDRAWING, ClaimState.EXPIRING);
    }
}
