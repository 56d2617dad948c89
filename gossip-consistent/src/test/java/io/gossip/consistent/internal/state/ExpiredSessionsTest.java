/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpiredSessionsTest {
    private final ExpiredSessions sessions = new ExpiredSessions();

    private static EncodedResponse response(long length) {
        return new EncodedResponse(true, 0, "x".repeat((int) length), Map.of());
    }

    @Test
    void provesNothingAboutSettledRequestsOrUnknownSessions() {
        sessions.add(1, 5, Map.of(6L, response(1)), 0);

        assertThat(sessions.outcome(1, 4)).isNull();
        assertThat(sessions.outcome(1, 5)).isEqualTo(EncodedResponse.NEVER_APPLIED);
        assertThat(sessions.outcome(1, 6)).isEqualTo(response(1));
        assertThat(sessions.outcome(2, 5)).isNull();
    }

    @Test
    void forgetsWholeSessionsBySizeAndAge() {
        EncodedResponse half = response(ExpiredSessions.MAX_BYTES / 2);
        sessions.add(1, 0, Map.of(1L, half), 0);
        sessions.add(2, 0, Map.of(1L, half), 0);
        sessions.add(3, 0, Map.of(1L, half, 2L, half), 0);
        sessions.trim(ExpiredSessions.MAX_AGE_MILLIS);

        assertThat(sessions.outcome(1, 1)).isNull();
        assertThat(sessions.outcome(2, 1)).isSameAs(half);
        assertThat(sessions.outcome(3, 1)).isNull();
        sessions.trim(ExpiredSessions.MAX_AGE_MILLIS + 1);
        assertThat(sessions.outcome(2, 1)).isNull();
    }
}
