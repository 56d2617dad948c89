/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.TestSettings;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.NextPage;
import io.gossip.consistent.internal.state.StateMachineResponse.CounterValue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WaitLimitTest extends SimulatedGroupTestBase {
    /** {@return a member with a session and without a vote} */
    private Machine startClient(long leaseMillis) {
        start(1, TestSettings.of(3, leaseMillis, 10_000), 3);
        Machine client = world.start("client");
        client.member.setOperationTimeout(3_600_000, () -> false);
        awaitVoters(3);
        increment(client);
        return client;
    }

    private static CompletableFuture<Long> add(Machine client) {
        return client.member.call(new Add("counter", 1), true).thenApply(CounterValue::value);
    }

    private CompletableFuture<Long> addAndLoseTheResponse(Machine client) {
        world.cutLinkOneWay(world.leader(), client);
        CompletableFuture<Long> write = add(client);
        world.run(50);
        world.partition(List.of(client));
        return write;
    }

    @ParameterizedTest
    @ValueSource(longs = {7_000, 30_000})
    void writesOutliveTheirSessionAndItsLeaderOnceAndInOrder(long outageMillis) {
        Machine client = startClient(LEASE_MILLIS);
        CompletableFuture<Long> applied = addAndLoseTheResponse(client);
        CompletableFuture<Long> lost = add(client);
        CompletableFuture<Long> alsoLost = add(client);
        world.run(outageMillis);
        CompletableFuture<Long> queued = add(client);
        assertThat(applied).isNotDone();
        assertThat(increment(follower())).isEqualTo(3);

        world.kill(world.leader());
        world.heal();

        assertThat(Stream.of(applied, lost, alsoLost, queued).map(this::await)).containsExactly(2L, 4L, 5L, 6L);
    }

    @Test
    void aWriteIsNotRepeatedWithoutProof() {
        Machine client = startClient(LEASE_MILLIS);
        CompletableFuture<Long> forgotten = addAndLoseTheResponse(client);
        world.run(620_000);
        CompletableFuture<Long> queued = add(client);

        world.heal();

        assertThatThrownBy(() -> await(forgotten)).hasRootCauseMessage(RaftFailureMessages.SESSION_ENDED);
        assertThat(await(queued)).isEqualTo(3);
    }

    @Test
    void aHolderWaitsWhileItsLeaseLasts() {
        Machine client = startClient(20_000);
        HeldLock lock = await(client.member.acquire("lock", 1_000));
        world.partition(List.of(client));
        world.run(2_000);

        CompletableFuture<Long> write = add(client);

        world.run(14_000);
        assertThat(write).isNotDone();
        await(lock.lost());
        assertThat(write).isCompletedExceptionally();
    }

    @ParameterizedTest
    @CsvSource({"3000, true", "6000, true", "6000, false"})
    void aFormerHolderWaitsAgainOnlyAfterTheOutageAndItsRelease(long cutOffMillis, boolean releases) {
        Machine client = startClient(LEASE_MILLIS);
        HeldLock lock = await(client.member.acquire("lock", 1_000));
        assertThat(lock.lost()).isNotDone();
        world.partition(List.of(client));
        world.run(cutOffMillis);
        if (releases) {
            lock.surrender();
        }
        assertThat(waits(client)).isFalse();

        world.heal();
        world.run(5_000);
        world.partition(List.of(client));

        assertThat(waits(client)).isEqualTo(releases);
    }

    @ParameterizedTest
    @CsvSource({"3000, true", "6000, false"})
    void aMemberWaitsInAnOutageIfItHasReleasedItsLockInTime(long cutOffMillis, boolean isInTime) {
        Machine client = startClient(LEASE_MILLIS);
        HeldLock lock = await(client.member.acquire("lock", 1_000));
        CompletableFuture<Void> lost = lock.lost();
        world.partition(List.of(client));
        world.run(cutOffMillis);

        lock.release();

        assertThat(lost.isDone()).isNotEqualTo(isInTime);
        assertThat(waits(client)).isEqualTo(isInTime);
    }

    private boolean waits(Machine client) {
        CompletableFuture<Long> write = add(client);
        world.run(5_200);
        return !write.isDone();
    }

    @Test
    void aListingOutlastsAnOutageBetweenItsPages() {
        Machine client = startClient(LEASE_MILLIS);
        IntStream.range(0, 6).forEach(key -> await(put(client, "key " + key, "x".repeat(100_000))));
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Call call
                    && call.request().command() instanceof NextPage) {
                world.partition(List.of(client));
            }
        });
        CompletableFuture<Map<String, String>> entries = client.member.entries("map", false, true);
        world.run(20_000);
        assertThat(entries).isNotDone();

        world.beforeSend((sender, message) -> {});
        world.heal();

        assertThat(await(entries)).hasSize(6);
    }
}
