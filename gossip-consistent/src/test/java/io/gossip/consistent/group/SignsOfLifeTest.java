/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SignsOfLifeTest {
    private static final Set<Long> SESSIONS = Set.of(7L);

    @Test
    void doesNotRenewASessionWhoseEndMayBeInTheLog() {
        SignsOfLife signs = new SignsOfLife(500);
        assertThat(signs.renew(7, 0)).isTrue();
        assertThat(signs.silent(SESSIONS, 600_000_000)).containsExactly(7L);

        assertThat(signs.renew(7, 700_000_000)).isFalse();
        signs.clear();
        assertThat(signs.renew(7, 800_000_000)).isFalse();
        assertThat(signs.silent(SESSIONS, 900_000_000)).containsExactly(7L);

        signs.leadershipLost();
        assertThat(signs.renew(7, 1_000_000_000)).isTrue();
    }
}
