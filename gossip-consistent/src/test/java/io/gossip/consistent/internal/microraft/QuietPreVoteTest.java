/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.VoterId;
import io.gossip.transport.internal.timer.TimerHandle;
import io.microraft.RaftEndpoint;
import io.microraft.model.message.PreVoteRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QuietPreVoteTest {
    private record Timer(long dueMillis, Runnable task) {}

    private record Round(String request, boolean isLogged) {}

    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMillis));
    private final List<Round> rounds = new ArrayList<>();
    private final List<Throwable> bugs = new ArrayList<>();
    private long nowMillis;

    @Test
    void aVoterWithoutAQuorumRepeatsItsPreVoteButLogsOnlyTheFirst() {
        List<RaftEndpoint> voters = List.of(new VoterId("a", 0), new VoterId("b", 0));
        PatchedMicroRaftNode.Wiring wiring = new PatchedMicroRaftNode.Wiring(
                (delayMillis, task) -> {
                    timers.add(new Timer(nowMillis + delayMillis, task));
                    return TimerHandle.NONE;
                },
                () -> TimeUnit.MILLISECONDS.toNanos(nowMillis),
                1,
                (target, message) -> {
                    assertThat(message).isInstanceOf(PreVoteRequest.class);
                    rounds.add(new Round(message.toString(), isInMethodThatLogs()));
                },
                leads -> {},
                bugs::add);
        new PatchedMicroRaftNode("group", voters.get(0), voters, 100, new EmptyHost(), wiring, ReplicaStore.NONE)
                .start();

        while (nowMillis < 20_000) {
            Timer next = timers.remove();
            nowMillis = next.dueMillis();
            next.task().run();
        }

        assertThat(bugs).isEmpty();
        assertThat(rounds)
                .hasSizeBetween(85, 100)
                .extracting(Round::request)
                .containsOnly(rounds.get(0).request());
        assertThat(rounds).filteredOn(Round::isLogged).hasSize(1);
    }

    /** This module has no provider of SLF4J that could show the line itself. */
    private static boolean isInMethodThatLogs() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("preCandidate")));
    }
}
