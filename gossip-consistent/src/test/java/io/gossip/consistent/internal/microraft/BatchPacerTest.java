/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.state.RaftLogRequest;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchPacerTest {
    private static long size(Object operation) {
        return ((RaftLogRequest) operation).request().command().length();
    }

    private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();

    private long nowNanos;
    private final BatchPacer pacer = new BatchPacer(BatchPacerTest::size, () -> nowNanos);

    private static AppendEntriesRequest request(int entries, int characters) {
        String value = "x".repeat(characters);
        List<LogEntry> all = IntStream.range(0, entries)
                .mapToObj(i -> MODEL.createLogEntryBuilder()
                        .setTerm(2)
                        .setIndex(101 + i)
                        .setOperation(
                                RaftLogRequest.byLeader(1, new Put(Condition.ALWAYS, "map", "key", null, value, 0)))
                        .build())
                .toList();
        return MODEL.createAppendEntriesRequestBuilder()
                .setGroupId("group")
                .setSender(new VoterId("a", 0))
                .setTerm(2)
                .setPreviousLogTerm(1)
                .setPreviousLogIndex(100)
                .setCommitIndex(200)
                .setLogEntries(all)
                .setQuerySequenceNumber(5)
                .setFlowControlSequenceNumber(6)
                .build();
    }

    /** {@return the number of entries in a batch, after many have crossed a link} */
    private int settledCount(int characters, long bytesPerMilli, long roundTripMillis) {
        int count = 0;
        for (int i = 0; i < 20; i++) {
            count = pacer.paced(request(200, characters)).getLogEntries().size();
            nowNanos += 1_000_000 * (roundTripMillis + (long) count * characters / bytesPerMilli);
            assertThat(pacer.settles(6, 100L + count)).isTrue();
        }
        return count;
    }

    @Test
    void sendsLongEntriesInSeveralMessages() {
        settledCount(400_000, 100_000, 1);
        AppendEntriesRequest request = request(200, 400_000);

        AppendEntriesRequest sent = pacer.paced(request);

        assertThat(sent.getLogEntries()).isEqualTo(request.getLogEntries().subList(0, 3));
        assertThat(sent.getPreviousLogIndex()).isEqualTo(100);
        assertThat(sent.getFlowControlSequenceNumber()).isEqualTo(6);
    }

    @Test
    void sendsAnEntryThatExceedsTheLimit() {
        assertThat(pacer.paced(request(1, 2_000_000)).getLogEntries()).hasSize(1);
    }

    @Test
    void doesNotTruncateASmallBatch() {
        AppendEntriesRequest request = request(200, 100);

        assertThat(pacer.paced(request)).isSameAs(request);
    }

    @Test
    void batchesFollowTheBandwidth() {
        assertThat(settledCount(10_000, 100_000, 1)).isEqualTo(100);
        assertThat(settledCount(10_000, 250, 1)).isBetween(5, 8);
        assertThat(settledCount(10_000, 100_000, 1)).isEqualTo(100);
    }

    @Test
    void latencyDoesNotShrinkBatches() {
        assertThat(settledCount(10_000, 100_000, 600)).isEqualTo(100);
    }

    @Test
    void batchesRecoverAfterTheLatencyHasRisen() {
        settledCount(100_000, 100_000, 1);
        settledCount(100_000, 100_000, 270);

        assertThat(settledCount(100_000, 100_000, 270)).isEqualTo(10);
    }

    @Test
    void repeatsALargeBatchOnlyAfterARejection() {
        AppendEntriesRequest request = request(3, 10_000);
        pacer.paced(request);
        assertThat(pacer.settles(5, 100)).as("an earlier response").isFalse();

        AppendEntriesRequest probe = pacer.paced(request);

        assertThat(probe.getLogEntries()).isEmpty();
        assertThat(probe.getPreviousLogIndex()).isEqualTo(103);
        assertThat(probe.getPreviousLogTerm()).isEqualTo(2);
        assertThat(pacer.settles(7, 0)).isTrue();
        assertThat(pacer.paced(request)).isSameAs(request);
    }
}
