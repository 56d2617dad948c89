/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.group.RaftMessageRoute;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each word of a row is one event in the life of a write. A number is a tick, in milliseconds after the previous event. */
class CallTest {
    private static final long SESSION = 7;
    private static final RaftMessageRoute LEADER = RaftMessageRoute.direct("leader");
    private static final RaftMessageRoute OTHER = RaftMessageRoute.direct("other");

    private final CallWindow window = new CallWindow();
    private final Orphans orphans = new Orphans(window);
    private long nowNanos;

    private Call<?> queued() {
        Call<?> call = write();
        window.enqueue(call);
        return call;
    }

    private static Call<?> write() {
        return new Call<>(new Add("counter", 1), 0, new Deadline(RaftGroupClient.TIMEOUT_NANOS, WaitLimit.FULL, 0));
    }

    private void apply(Call<?> call, String events) {
        for (String event : events.split(" +", -1)) {
            switch (event) {
                case "queued" -> window.enqueue(call);
                case "urgent" -> window.admitUrgently(call);
                case "admitted" -> window.admitHead(SESSION);
                case "sent" -> call.attempts().sent(LEADER, call.session(), nowNanos);
                case "sent-to-other" -> call.attempts().sent(OTHER, call.session(), nowNanos);
                case "retry" -> call.attempts().turnedAwayBy(LEADER);
                case "no-effect" -> call.attempts().closeOne();
                case "brief" -> call.deadline.becomeBrief();
                case "expired" -> orphans.adopt(SESSION);
                case "other-expired" -> orphans.adopt(SESSION + 1);
                case "proved" -> call.becomeNeverApplied();
                default -> {
                    nowNanos += MILLISECONDS.toNanos(Long.parseLong(event));
                    call.attempts().tick(nowNanos);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # events                             | state         | takes room | had no effect | queue proceeds
            queued                               | QUEUED        | false      | true          | true
            queued expired                       | QUEUED        | false      | true          | true
            urgent                               | URGENT        | false      | true          | true
            urgent sent expired                  | URGENT        | false      | false         | true
            queued admitted sent                 | WINDOWED      | true       | false         | true
            queued admitted sent retry           | WINDOWED      | true       | false         | true
            queued admitted sent no-effect       | WINDOWED      | true       | true          | true
            queued admitted sent sent no-effect  | WINDOWED      | true       | false         | true
            queued admitted sent other-expired   | WINDOWED      | true       | false         | true
            queued admitted sent brief expired   | WINDOWED      | true       | false         | true
            queued admitted sent expired         | ORPHANED      | true       | false         | false
            queued admitted sent expired proved  | NEVER_APPLIED | true       | true          | true
            """)
    void reachesThisState(String events, Call.State state, boolean takesRoom, boolean hadNoEffect, boolean proceeds) {
        Call<?> call = write();

        apply(call, events);

        assertThat(call.state()).isEqualTo(state);
        assertThat(window.isInUse()).isEqualTo(takesRoom);
        assertThat(call.hadNoEffect()).isEqualTo(hadNoEffect);
        assertThat(orphans.requeueIfSettled()).isEqualTo(proceeds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # events after the admission           | attempts | due at the leader
            9000                                   | UNSENT   | true
            sent 1000                              | AWAITED  | false
            sent 1001                              | DUE      | true
            sent 1001 sent 2000                    | AWAITED  | false
            sent 1001 sent 2001 sent 4000          | AWAITED  | false
            sent 1001 sent 2001 sent 4001 sent 4001 | DUE     | true
            sent retry                             | DUE      | true
            sent retry 9000 sent 1001              | DUE      | true
            sent sent-to-other retry               | AWAITED  | true
            """)
    void isRepeatedWhenDue(String events, Attempts.State state, boolean isDue) {
        Call<?> call = write();

        apply(call, "queued admitted " + events);

        assertThat(call.attempts().state()).isEqualTo(state);
        assertThat(call.attempts().isDueAt(LEADER)).isEqualTo(isDue);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # limit | operation-timeout | must not wait | first sent at | fails at
            BRIEF   | 60                | false         | 0             | 5
            BRIEF   | 60                | false         | 3             | 8
            LEASE   | 60                | false         | 3             | 60
            FULL    | 60                | false         | 58            | 63
            FULL    | 60                | true          | 0             | 5
            FULL    | 0                 | false         | 0             | 5
            """)
    void timesOutAfterSoManySeconds(WaitLimit limit, int seconds, boolean mustNotWait, int sent, int fails) {
        OperationTimeout timeout = new OperationTimeout(SECONDS.toMillis(seconds), () -> mustNotWait);
        Deadline deadline = timeout.deadline(limit, 0);

        deadline.extend(SECONDS.toNanos(sent));

        assertThat(IntStream.range(0, 100)
                        .filter(at -> deadline.hasExpired(SECONDS.toNanos(at), timeout.allowedNanos()))
                        .findFirst())
                .hasValue(fails);
    }

    @Test
    void orphansReturnInTheirOrderAheadOfTheQueueOnceAllAreSettled() {
        List<Call<?>> sent = List.of(queued(), queued(), queued());
        sent.forEach(call -> apply(call, "admitted sent"));
        Call<?> later = queued();
        orphans.adopt(SESSION);
        apply(sent.get(2), "proved");
        apply(sent.get(0), "proved");
        assertThat(orphans.requeueIfSettled()).isFalse();

        window.release(sent.get(1));
        sent.get(1).response.cancel(false);

        assertThat(orphans.requeueIfSettled()).isTrue();
        assertThat(window.queued()).containsExactly(sent.get(0), sent.get(2), later);
        assertThat(window.queued()).allMatch(call -> call.isQueued() && call.session() == 0 && call.hadNoEffect());
        assertThat(window.isInUse()).isFalse();
    }

    @Test
    void aLeaseCountsFromTheFirstAttempt() {
        Call<?> call = write();

        apply(call, "queued admitted 10 sent 1001 sent");

        assertThat(call.attempts().firstSentNanos()).isEqualTo(MILLISECONDS.toNanos(10));
        assertThat(call.attempts().firstSession()).isEqualTo(SESSION);
    }
}
