/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessageCodec;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // background load
class LargeGroupStateTest extends SimulatedGroupTestBase {
    private static final String LARGE = "x".repeat(100_000);

    private boolean isWriting = true;
    private int writes;

    private static RaftMemberSettings limited(long bytes) {
        return new RaftMemberSettings(3, true, 3, LEASE_MILLIS, 10_000, 60_000, RaftMemberSettings.NEVER, bytes);
    }

    private void fill(Machine machine, int entries, String value) {
        IntStream.range(0, entries)
                .mapToObj(i -> put(machine, "key " + i, value))
                .toList()
                .forEach(this::await);
    }

    private void keepOverwriting(Machine machine) {
        put(machine, "hot", LARGE).whenComplete((response, failure) -> {
            writes += failure == null ? 1 : 0;
            if (isWriting) {
                keepOverwriting(machine);
            }
        });
    }

    @Test
    void rejectsOnlyGrowthAtTheLimit() {
        start(1, limited(1_000_000), 3);
        Machine client = follower();

        List<CompletableFuture<PutResult>> puts = IntStream.range(0, 12)
                .mapToObj(i -> put(client, "key " + i, LARGE))
                .toList();
        world.run(2_000);

        assertThat(puts.subList(0, 9)).allSatisfy(put -> assertThat(put).isCompleted());
        assertThat(puts.subList(9, 12))
                .allMatch(put -> rejectionOf(put) == RejectedOperationException.Kind.STATE_LIMIT);
        assertThat(get(client, "key 9")).isNull();
        await(put(client, "key 0", LARGE.replace('x', 'y')));
        await(client.member.acquire("lock", 0));
        await(put(client, "key 1", null));
        await(put(client, "key 9", LARGE));
        await(client.member.call(new Clear("map")));
        fill(client, 9, LARGE);
    }

    @Test
    void keepsTheOrderOfWritesThatTheLeaderDeclinesForAMoment() {
        start(1, limited(250_000), 3);
        Machine client = follower();
        increment(client);

        // While they are pending, each of the large ones seems to grow the state.
        IntStream.range(0, 4).forEach(i -> put(client, "key", LARGE));
        await(put(client, "key", "last"));
        world.run(1_000);

        assertThat(get(client, "key")).isEqualTo("last");
    }

    @Test
    void truncatesTheLogByBytes() {
        List<Machine> machines = start(1, settings(2), 2);
        for (int i = 0; i < 400; i++) {
            await(put(machines.get(0), "hot", LARGE));
        }
        long[] sent = {0};
        world.beforeSend((sender, message) -> sent[0] += ConsistentDataMessageCodec.write(message).length);

        world.start("new");
        awaitVoters(3);

        assertThat(sent[0]).as("of 40 MB that were written").isLessThan(18_000_000);
    }

    @Test
    void completesAHandoverWhileWritesOutpaceTheLearner() {
        List<Machine> machines = start(1, settings(2), 2);
        fill(machines.get(0), 150, LARGE);
        world.limitBandwidth(20_000_000);
        Machine leader = world.leader();
        Machine leaving = follower();
        IntStream.range(0, 4).forEach(i -> keepOverwriting(leader));
        Machine successor = world.start("new");
        world.limitBandwidth(leader, successor, 10_000_000);
        world.run(300);

        await(leaving.member.leave());
        isWriting = false;

        assertThat(leaving.member.hasLeaveTimedOut()).isFalse();
        assertThat(leader.member.view().voters()).containsExactlyInAnyOrder(leader.name, "new");
        assertThat(writes).as("writes go on meanwhile").isGreaterThan(10);
    }

    @Test
    void letsAVoterCatchUpFromASnapshotUnderLoad() {
        start(1, settings(3), 3);
        Machine leader = world.leader();
        Machine behind = follower();
        world.partition(List.of(behind));
        fill(leader, 200, LARGE);
        world.limitBandwidth(20_000_000);
        IntStream.range(0, 4).forEach(i -> keepOverwriting(leader));
        boolean[] hasCaughtUp = {false};
        world.beforeSend((sender, message) -> hasCaughtUp[0] |= sender == behind
                && message instanceof ConsistentDataMessage.Raft raft
                && raft.message() instanceof AppendEntriesSuccessResponse response
                && response.getLastLogIndex() > 200);

        world.heal();

        world.runUntil(() -> hasCaughtUp[0], 5_000);
        isWriting = false;
        assertThat(behind.member.view().votes()).isTrue();
    }

    @Test
    void transfersASnapshotOverALinkThatIsSlowerThanTheLeadersRetry() {
        List<Machine> machines = start(1, TestSettings.of(2, LEASE_MILLIS, 20), 2);
        fill(machines.get(0), 100, "x".repeat(5_000));

        world.delayMessagesTo(world.start("far"), 600);

        world.runUntil(() -> world.leader().member.view().voters().contains("far"), 20_000);
    }

    @Test
    void listsALargeMapInPagesAsOfOneMoment() {
        start(1, settings(3), 3);
        Machine client = follower();
        fill(client, 30, LARGE);
        int[] largest = {0};
        world.beforeSend((sender, message) ->
                largest[0] = Math.max(largest[0], ConsistentDataMessageCodec.write(message).length));

        CompletableFuture<Map<String, String>> entries = client.member.entries("map", false, false);
        put(client, "later", "value").thenRun(() -> put(client, "key 29", null));

        assertThat(await(entries)).containsKey("key 29").hasSizeBetween(30, 31);
        assertThat(largest[0]).isLessThan(2 * MapListingPaginator.PAGE_BYTES);
        assertThat(await(client.member.entries("map", true, false))).hasSize(30).containsEntry("key 0", "");
    }

    @Test
    void startsAListingAgainWhenTheLeaderChanges() {
        start(1, settings(3), 3);
        Machine client = follower();
        fill(client, 30, LARGE);

        CompletableFuture<Map<String, String>> entries = client.member.entries("map", false, false);
        world.run(10);
        assertThat(entries).isNotDone();
        world.kill(world.leader());

        assertThat(await(entries)).hasSize(30);
    }

    @Test
    void servesMoreListingsThanMayBeOpenAtOnce() {
        start(1, settings(3), 3);
        Machine client = follower();
        fill(client, 8, LARGE);

        List<CompletableFuture<Map<String, String>>> listings = IntStream.range(0, 30)
                .mapToObj(i -> client.member.entries("map", false, false))
                .toList();

        listings.forEach(listing -> assertThat(await(listing)).hasSize(8));
    }

    @Test
    void doesNotKeepLargeResponsesInSnapshots() {
        List<Machine> machines = start(1, TestSettings.of(2, LEASE_MILLIS, 20), 2);
        Machine idle = follower();
        await(put(idle, "key", LARGE));
        IntStream.range(0, 50)
                .mapToObj(i -> idle.member.call(new Put(Condition.IF_ABSENT, "map", "key", null, "", 0)))
                .toList()
                .forEach(this::await);
        world.run(1_000);
        machines.remove(idle);
        IntStream.range(0, 30).forEach(i -> increment(machines.get(0)));
        int[] chunks = {0};
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Raft raft
                    && raft.message() instanceof InstallSnapshotRequest request) {
                chunks[0] = request.getTotalSnapshotChunkCount();
            }
        });

        world.start("new");
        awaitVoters(3);

        assertThat(chunks[0]).isOne();
    }
}
