/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.VoterId;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EvenVoterQuorumWorkaroundTest {
    private static final RaftModelFactory MODEL = new DefaultRaftModelFactory();
    private static final List<RaftEndpoint> FOUR = Stream.of("leader", "a", "b", "c")
            .<RaftEndpoint>map(member -> new VoterId(member, 0))
            .toList();

    private final EvenVoterQuorumWorkaround quorum = new EvenVoterQuorumWorkaround(() -> 0);

    @Test
    void passesOnOnlyWhatTwoFollowersOfFourVotersHaveAcknowledged() {
        assertThat(acknowledge("a", 1, 10, 3, FOUR)).containsExactly("a 0 0");
        assertThat(acknowledge("a", 1, 12, 3, FOUR)).containsExactly("a 0 0");
        assertThat(acknowledge("b", 1, 8, 3, FOUR)).containsExactly("a 8 3", "b 8 3");
        assertThat(acknowledge("c", 1, 12, 4, FOUR)).containsExactly("a 12 3", "c 12 3");
    }

    @Test
    void countsNeitherLearnersNorEarlierTerms() {
        acknowledge("a", 1, 10, 3, FOUR);
        assertThat(acknowledge("learner", 2, 10, 3, FOUR)).containsExactly("learner 10 3");
        assertThat(acknowledge("b", 2, 10, 3, FOUR)).containsExactly("b 0 0");
    }

    @Test
    void releasesWhatItWithheldWhenThreeVotersRemain() {
        acknowledge("a", 1, 10, 3, FOUR);
        assertThat(acknowledge("b", 1, 5, 1, FOUR.subList(0, 3))).containsExactly("a 10 3", "b 5 1");
    }

    @Test
    void doesNotLetOneRejectionConfirmARead() {
        RaftMessage rejection = MODEL.createAppendEntriesFailureResponseBuilder()
                .setGroupId("group")
                .setSender(new VoterId("a", 0))
                .setTerm(1)
                .setExpectedNextIndex(7)
                .setQuerySequenceNumber(3)
                .build();

        AppendEntriesFailureResponse passed =
                (AppendEntriesFailureResponse) quorum.filter(rejection, 1, FOUR).get(0);

        assertThat(passed.getQuerySequenceNumber()).isZero();
        assertThat(passed.getExpectedNextIndex()).isEqualTo(7);
    }

    @Test
    void doesNotLetOneRequestForASnapshotChunkConfirmARead() {
        RaftMessage request = MODEL.createInstallSnapshotResponseBuilder()
                .setGroupId("group")
                .setSender(new VoterId("a", 0))
                .setTerm(1)
                .setSnapshotIndex(9)
                .setRequestedSnapshotChunkIndex(2)
                .setQuerySequenceNumber(3)
                .build();

        InstallSnapshotResponse passed =
                (InstallSnapshotResponse) quorum.filter(request, 1, FOUR).get(0);

        assertThat(passed.getQuerySequenceNumber()).isZero();
        assertThat(passed.getRequestedSnapshotChunkIndex()).isEqualTo(2);
    }

    @Test
    void doesNotCountALateResponseOfAnEarlierTerm() {
        quorum.filter(success("a", 1, 10, 3), 2, FOUR);
        assertThat(acknowledge("b", 2, 10, 3, FOUR)).containsExactly("b 0 0");
    }

    private static RaftMessage success(String sender, int term, long index, long round) {
        return MODEL.createAppendEntriesSuccessResponseBuilder()
                .setGroupId("group")
                .setSender(new VoterId(sender, 0))
                .setTerm(term)
                .setLastLogIndex(index)
                .setQuerySequenceNumber(round)
                .build();
    }

    /** {@return the sender, log index and read round of each response that the leader gets} */
    private List<String> acknowledge(String sender, int term, long index, long round, List<RaftEndpoint> voters) {
        return quorum.filter(success(sender, term, index, round), term, voters).stream()
                .map(AppendEntriesSuccessResponse.class::cast)
                .map(passed -> ((VoterId) passed.getSender()).member() + " " + passed.getLastLogIndex() + " "
                        + passed.getQuerySequenceNumber())
                .toList();
    }
}
