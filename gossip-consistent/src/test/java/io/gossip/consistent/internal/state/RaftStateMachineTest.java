/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.GetCounter;
import io.gossip.consistent.internal.state.StateMachineOperation.KeepAlive;
import io.gossip.consistent.internal.state.StateMachineOperation.LockStatus;
import io.gossip.consistent.internal.state.StateMachineOperation.OpenSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Release;
import io.gossip.consistent.internal.state.StateMachineOperation.Size;
import io.gossip.consistent.internal.state.StateMachineOperation.Tick;
import io.gossip.consistent.internal.state.StateMachineResponse.AcquireResult;
import io.gossip.consistent.internal.state.StateMachineResponse.CounterValue;
import io.gossip.consistent.internal.state.StateMachineResponse.LaterPage;
import io.gossip.consistent.internal.state.StateMachineResponse.MapValue;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import io.gossip.consistent.internal.state.StateMachineResponse.SessionOpened;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.LockEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RaftStateMachineTest {
    private final List<String> grants = new ArrayList<>();
    private final RaftStateMachine state = new RaftStateMachine(
            (member, session, requestId, token) -> grants.add(member + " " + requestId + " by " + token));
    private long index;
    private long nowMillis = 1_000;
    private long nextNumber = 1;

    private <R extends StateMachineResponse> R applyAsLeader(StateMachineOperation<R> command) {
        return command.decode(
                Objects.requireNonNull(state.apply(++index, RaftLogRequest.byLeader(nowMillis, command))));
    }

    private <R extends StateMachineResponse> R submit(long session, StateMachineOperation<R> command) {
        return command.decode(apply(new ClientRequest(session, nextNumber, nextNumber++, command)));
    }

    private EncodedResponse apply(ClientRequest request) {
        return Objects.requireNonNull(state.apply(++index, new RaftLogRequest(nowMillis, request)));
    }

    private <R extends StateMachineResponse> R read(long session, StateMachineOperation<R> command) {
        return command.decode(
                state.read(new ClientRequest(session, 0, 0, command)).encode());
    }

    private PutResult put(
            long session, Condition condition, @Nullable String expected, @Nullable String value, long ttlMillis) {
        return submit(session, new Put(condition, "map", "key", expected, value, ttlMillis));
    }

    @Test
    void comparesBeforeItSets() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();

        assertThat(put(session, Condition.IF_PRESENT, null, "0", 0).isApplied()).isFalse();
        assertThat(put(session, Condition.IF_ABSENT, null, "1", 0).isApplied()).isTrue();
        assertThat(put(session, Condition.IF_ABSENT, null, "2", 0)).isEqualTo(new PutResult(false, "1"));
        assertThat(put(session, Condition.IF_EQUAL, "2", "3", 0).isApplied()).isFalse();
        assertThat(put(session, Condition.IF_EQUAL, "1", null, 0).isApplied()).isTrue();
        assertThat(read(0, new Get("map", "key")).value()).isNull();
        assertThat(read(0, new Size("map")).size()).isZero();
    }

    @Test
    void deduplicatesRequestsAndIgnoresEndedSessions() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        ClientRequest add = new ClientRequest(session, 1, 1, new Add("counter", 5));

        assertThat(CounterValue.decode(apply(add)).value()).isEqualTo(5);
        assertThat(CounterValue.decode(apply(add)).value()).isEqualTo(5);
        apply(new ClientRequest(session, 2, 2, new Add("counter", 1)));
        apply(add); // a late duplicate of a settled request
        assertThat(read(0, new GetCounter("counter")).value()).isEqualTo(6);

        applyAsLeader(new EndSession(session));
        ClientRequest late = new ClientRequest(session, 3, 3, new Add("counter", 1));
        assertThat(state.apply(++index, new RaftLogRequest(nowMillis, late))).isNull();
        assertThat(read(session, new KeepAlive("a", 0, false, -1, 0)).isSessionAlive())
                .isFalse();
        assertThat(read(0, new GetCounter("counter")).value()).isEqualTo(6);
    }

    @Test
    void handsALockToTheNextWithAGreaterToken() {
        long a = applyAsLeader(new OpenSession("a", 5_000)).session();
        long b = applyAsLeader(new OpenSession("b", 5_000)).session();

        long first = submit(a, new Acquire("lock", 1, false)).token();
        assertThat(first).isPositive();
        assertThat(submit(b, new Acquire("lock", 1, false)).token()).isZero();
        assertThat(submit(a, new Acquire("lock", 2, false)).token()).isZero();
        submit(a, new Release("lock", 1));
        long second = read(b, new LockStatus("lock", 1)).token();
        assertThat(second).isGreaterThan(first);
        assertThat(grants).containsExactly("b 1 by " + second);

        applyAsLeader(new EndSession(b));
        assertThat(read(a, new LockStatus("lock", 2)).token()).isGreaterThan(second);
        assertThat(read(b, new LockStatus("lock", 1)).token()).isEqualTo(-1);
        submit(a, new Release("lock", 2));
        assertThat(state.snapshot().get(0)).noneMatch(LockEntry.class::isInstance);
    }

    @Test
    void expiresEntriesByTheTimeInTheLog() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        put(session, Condition.ALWAYS, null, "1", 100);

        assertThat(state.isBehind(nowMillis + 99)).isFalse();
        assertThat(state.isBehind(nowMillis + 100)).isTrue();
        nowMillis -= 500; // another leader, whose clock is behind
        applyAsLeader(new Tick());
        assertThat(read(0, new Size("map")).size()).isOne();
        nowMillis += 600;
        applyAsLeader(new Tick());
        Entries unpagedListing = new Entries("map", Paging.NONE);
        assertThat(read(0, unpagedListing).entries()).isEmpty();
        put(session, Condition.ALWAYS, null, "for ever", Long.MAX_VALUE);
        assertThat(read(0, new Size("map")).size()).isOne();
    }

    @Test
    void exportsValuesAndATokenFloorToANewGroup() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        put(session, Condition.ALWAYS, null, "kept", 0);
        submit(session, new Add("counter", 4));
        long token = submit(session, new Acquire("lock", 1, false)).token();

        RaftStateMachine other = new RaftStateMachine((member, owner, requestId, given) -> {});
        state.exportedState(nowMillis).forEach(chunk -> other.importChunk(0, chunk));

        assertThat(other.read(new ClientRequest(0, 0, 0, new Get("map", "key"))))
                .isEqualTo(new MapValue("kept"));
        assertThat(other.read(new ClientRequest(0, 0, 0, new GetCounter("counter"))))
                .isEqualTo(new CounterValue(4));
        assertThat(other.isHeld("lock")).as("until its lease ends").isTrue();
        other.apply(1, RaftLogRequest.byLeader(nowMillis, new EndSession(session)));
        EncodedResponse opened = other.apply(1, RaftLogRequest.byLeader(nowMillis, new OpenSession("b", 5_000)));
        assertThat(opened).isNotNull();
        EncodedResponse acquired = other.apply(
                2,
                new RaftLogRequest(
                        nowMillis,
                        new ClientRequest(
                                SessionOpened.decode(opened).session(), 1, 1, new Acquire("lock", 1, false))));
        assertThat(acquired).isNotNull();
        assertThat(AcquireResult.decode(acquired).token()).isGreaterThan(token);
    }

    @Test
    void behavesTheSameAfterInstallingASnapshot() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        for (int i = 0; i < 5_000; i++) {
            submit(session, new Put(Condition.ALWAYS, "map", "key " + i, null, "x".repeat(100), i % 2));
        }
        ClientRequest add = new ClientRequest(session, nextNumber, nextNumber, new Add("counter", 3));
        apply(add);
        submit(session, new Acquire("lock", 1, false));
        submit(session, new Acquire("lock", 2, false));
        List<List<StateMachineSnapshotEntry>> snapshot = state.snapshot();
        assertThat(snapshot).hasSizeGreaterThan(3);

        RaftStateMachine other = new RaftStateMachine((member, owner, requestId, token) -> {});
        other.install(index, snapshot);

        assertThat(other.snapshot()).isEqualTo(snapshot);
        assertThat(other.exportedState(nowMillis)).isEqualTo(state.exportedState(nowMillis));
        RaftLogRequest next =
                new RaftLogRequest(nowMillis + 1, new ClientRequest(session, 9_999, 9_999, new Release("lock", 1)));
        state.apply(index + 1, next);
        other.apply(index + 1, next);
        assertThat(other.snapshot()).isEqualTo(state.snapshot());
    }

    @Test
    void grantsGreaterTokensThanAnUnknownEarlierGroup() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        for (int i = 0; i < 1_000; i++) {
            applyAsLeader(new Tick());
        }
        long token = submit(session, new Acquire("lock", 1, false)).token();

        nowMillis += 2;
        RaftStateMachine next = new RaftStateMachine((member, owner, requestId, given) -> {});
        EncodedResponse opened = next.apply(1, RaftLogRequest.byLeader(nowMillis, new OpenSession("b", 5_000)));
        assertThat(opened).isNotNull();
        EncodedResponse acquired = next.apply(
                2,
                new RaftLogRequest(
                        nowMillis,
                        new ClientRequest(
                                SessionOpened.decode(opened).session(), 1, 1, new Acquire("lock", 1, false))));
        assertThat(acquired).isNotNull();
        assertThat(AcquireResult.decode(acquired).token()).isGreaterThan(token);
    }

    @Test
    void printsNoKeysOrValues() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        StateMachineOperation<?> put =
                new Put(Condition.ALWAYS, "map", "secret key", "secret before", "secret value", 0);
        submit(session, put);

        assertThat(List.of(
                                RaftLogRequest.byLeader(1, put),
                                submit(session, put),
                                read(0, new Get("map", "secret key")),
                                read(0, new Entries("map", Paging.NONE)),
                                new LaterPage(true, Map.of("secret key", "secret value"), 0),
                                state.snapshot())
                        .toString())
                .contains("PUT")
                .doesNotContain("secret");
    }

    @Test
    void countsTheSameBytesAsAReplicaThatInstallsItsSnapshot() {
        long session = applyAsLeader(new OpenSession("a", 5_000)).session();
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 2_000; i++) {
            String name = "name " + random.nextInt(3);
            String value = random.nextInt(3) == 0 ? null : "x".repeat(random.nextInt(50));
            StateMachineOperation<?> command = switch (random.nextInt(20)) {
                case 0 -> new Clear(name);
                case 1 -> new Add(name, 1);
                default -> new Put(Condition.ALWAYS, name, "key " + random.nextInt(4), null, value, 0);
            };
            long before = state.bytes();
            long growth = state.growth(command);
            submit(session, command);

            RaftStateMachine copy = new RaftStateMachine((member, owner, requestId, token) -> {});
            copy.install(index, state.snapshot());
            assertThat(state.bytes()).isEqualTo(copy.bytes());
            assertThat(growth).isEqualTo(Math.max(0, state.bytes() - before));
        }
    }
}
