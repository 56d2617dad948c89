/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SessionExpiryTrackerTest {
    private static final Set<Long> SESSIONS = Set.of(7L);

    @Test
    void doesNotRenewASessionWhoseEndMayBeInTheLog() {
        SessionExpiryTracker expiry = new SessionExpiryTracker(session -> 500);
        assertThat(expiry.renew(7, 0)).isTrue();
        assertThat(expiry.findExpired(SESSIONS, 600_000_000)).containsExactly(7L);

        assertThat(expiry.renew(7, 700_000_000)).isFalse();
        expiry.clear();
        assertThat(expiry.renew(7, 800_000_000)).isFalse();
        assertThat(expiry.findExpired(SESSIONS, 900_000_000)).containsExactly(7L);

        expiry.leadershipLost();
        assertThat(expiry.renew(7, 1_000_000_000)).isTrue();
    }
}
