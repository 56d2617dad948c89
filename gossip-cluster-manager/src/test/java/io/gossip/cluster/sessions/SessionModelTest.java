/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.SessionModel.Guarantee;
import io.vertx.core.buffer.Buffer;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** Shows that the checks of the process tests can fail. */
class SessionModelTest {
    private static final int SESSION = 7;

    private final SessionModel model = new SessionModel();

    @Test
    void rejectsLostStaleAndInventedVersions() {
        write(true);
        write(true);

        assertThat(model.beginRead(SESSION, Guarantee.ACKNOWLEDGED))
                .accepts(2)
                .rejects(SessionValues.ABSENT, SessionValues.CORRUPT, 1, 3);
    }

    @Test
    void requiresAnUnacknowledgedWriteOnlyEventually() {
        write(true);
        write(false);

        assertThat(model.beginRead(SESSION, Guarantee.ACKNOWLEDGED)).accepts(1, 2);
        assertThat(model.beginRead(SESSION, Guarantee.SUCCEEDED)).accepts(2).rejects(1);
    }

    @Test
    void acceptsBothVersionsWhenAWriteOverlapsTheRead() {
        write(true);
        IntPredicate read = model.beginRead(SESSION, Guarantee.SUCCEEDED);
        write(true);

        assertThat(read).accepts(1, 2);
    }

    @Test
    void rejectsARemovedSessionThatCameBack() {
        write(true);
        model.expectAbsent(SESSION);

        assertThat(model.beginRead(SESSION, Guarantee.SUCCEEDED))
                .accepts(SessionValues.ABSENT)
                .rejects(1);
        assertThat(model.size()).isZero();
    }

    @Test
    void detectsChangedTruncatedAndMisplacedValues() {
        SessionValues values = new SessionValues(4711);
        Buffer value = values.value(SESSION, 3, 1_000);
        Buffer changed = value.copy().setByte(999, (byte) ~value.getByte(999));

        assertThat(values.versionOf(SESSION, value)).isEqualTo(3);
        assertThat(values.versionOf(SESSION, changed)).isEqualTo(SessionValues.CORRUPT);
        assertThat(values.versionOf(SESSION, value.getBuffer(0, 992))).isEqualTo(SessionValues.CORRUPT);
        assertThat(values.versionOf(SESSION + 1, value)).isEqualTo(SessionValues.CORRUPT);
    }

    private void write(boolean acknowledgedByAll) {
        model.writeSucceeded(SESSION, model.beginWrite(SESSION), acknowledgedByAll);
    }
}
