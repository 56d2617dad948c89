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

class LogReplicationWorkaroundsTest {
    private static long size(Object operation) {
        return ((RaftLogRequest) operation).request().command().length();
    }

    private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();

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

    @Test
    void sendsLongEntriesInSeveralMessages() {
        AppendEntriesRequest request = request(200, 400_000);

        AppendEntriesRequest sent = LogReplicationWorkarounds.shortened(request, LogReplicationWorkaroundsTest::size);

        assertThat(sent.getLogEntries()).isEqualTo(request.getLogEntries().subList(0, 3));
        assertThat(sent.getPreviousLogIndex()).isEqualTo(100);
        assertThat(sent.getFlowControlSequenceNumber()).isEqualTo(6);
        assertThat(LogReplicationWorkarounds.shortened(request(1, 2_000_000), LogReplicationWorkaroundsTest::size)
                        .getLogEntries())
                .hasSize(1);
    }

    @Test
    void doesNotTruncateASmallBatch() {
        AppendEntriesRequest request = request(200, 100);

        assertThat(LogReplicationWorkarounds.shortened(request, LogReplicationWorkaroundsTest::size))
                .isSameAs(request);
    }
}
