/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.state.StateMachineOperation.Verb;
import java.util.ArrayList;
import java.util.List;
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

    private StateMachineResponse applyAsLeader(StateMachineOperation command) {
        return Objects.requireNonNull(state.apply(++index, RaftLogRequest.byLeader(nowMillis, command)));
    }

    private StateMachineResponse submit(long session, StateMachineOperation command) {
        return apply(new ClientRequest(session, nextNumber, nextNumber++, command));
    }

    private StateMachineResponse apply(ClientRequest request) {
        return Objects.requireNonNull(state.apply(++index, new RaftLogRequest(nowMillis, request)));
    }

    private StateMachineResponse read(long session, StateMachineOperation command) {
        return state.read(new ClientRequest(session, 0, 0, command));
    }

    private StateMachineResponse put(
            long session, Verb verb, @Nullable String expected, @Nullable String value, long ttlMillis) {
        return submit(session, StateMachineOperation.put(verb, "map", "key", expected, value, ttlMillis));
    }

    @Test
    void comparesBeforeItSets() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();

        assertThat(put(session, Verb.PUT_IF_PRESENT, null, "0", 0).isDone()).isFalse();
        assertThat(put(session, Verb.PUT_IF_ABSENT, null, "1", 0).isDone()).isTrue();
        assertThat(put(session, Verb.PUT_IF_ABSENT, null, "2", 0)).isEqualTo(StateMachineResponse.ofText(false, "1"));
        assertThat(put(session, Verb.PUT_IF_EQUAL, "2", "3", 0).isDone()).isFalse();
        assertThat(put(session, Verb.PUT_IF_EQUAL, "1", null, 0).isDone()).isTrue();
        assertThat(read(0, StateMachineOperation.get("map", "key")).text()).isNull();
        assertThat(read(0, StateMachineOperation.size("map")).number()).isZero();
    }

    @Test
    void deduplicatesRequestsAndIgnoresEndedSessions() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        ClientRequest add = new ClientRequest(session, 1, 1, StateMachineOperation.add("counter", 5));

        assertThat(apply(add).number()).isEqualTo(5);
        assertThat(apply(add).number()).isEqualTo(5);
        apply(new ClientRequest(session, 2, 2, StateMachineOperation.add("counter", 1)));
        apply(add); // a late duplicate of a settled request
        assertThat(read(0, StateMachineOperation.getCounter("counter")).number())
                .isEqualTo(6);

        applyAsLeader(StateMachineOperation.endSession(session));
        ClientRequest late = new ClientRequest(session, 3, 3, StateMachineOperation.add("counter", 1));
        assertThat(state.apply(++index, new RaftLogRequest(nowMillis, late))).isNull();
        assertThat(read(session, StateMachineOperation.keepAlive("a", 0, false, -1, 0))
                        .isDone())
                .isFalse();
        assertThat(read(0, StateMachineOperation.getCounter("counter")).number())
                .isEqualTo(6);
    }

    @Test
    void handsALockToTheNextWithAGreaterToken() {
        long a = applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        long b = applyAsLeader(StateMachineOperation.openSession("b", 5_000)).number();

        long first = submit(a, StateMachineOperation.acquire("lock", 1)).number();
        assertThat(first).isPositive();
        assertThat(submit(b, StateMachineOperation.acquire("lock", 1)).number()).isZero();
        assertThat(submit(a, StateMachineOperation.acquire("lock", 2)).number()).isZero();
        submit(a, StateMachineOperation.release("lock", 1));
        long second = read(b, StateMachineOperation.lockStatus("lock", 1)).number();
        assertThat(second).isGreaterThan(first);
        assertThat(grants).containsExactly("b 1 by " + second);

        applyAsLeader(StateMachineOperation.endSession(b));
        assertThat(read(a, StateMachineOperation.lockStatus("lock", 2)).number())
                .isGreaterThan(second);
        assertThat(read(b, StateMachineOperation.lockStatus("lock", 1)).number())
                .isEqualTo(-1);
        submit(a, StateMachineOperation.release("lock", 2));
        assertThat(state.snapshot().get(0))
                .noneMatch(item -> item.kind() == StateMachineSnapshotEntry.Kind.LOCK_REQUEST);
    }

    @Test
    void expiresEntriesByTheTimeInTheLog() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        put(session, Verb.PUT, null, "1", 100);

        assertThat(state.isBehind(nowMillis + 99)).isFalse();
        assertThat(state.isBehind(nowMillis + 100)).isTrue();
        nowMillis -= 500; // another leader, whose clock is behind
        applyAsLeader(StateMachineOperation.tick());
        assertThat(read(0, StateMachineOperation.size("map")).number()).isOne();
        nowMillis += 600;
        applyAsLeader(StateMachineOperation.tick());
        StateMachineOperation unpagedListing =
                new StateMachineOperation(Verb.ENTRIES, "map", "", null, null, 0); // as sent by 0.2.0
        assertThat(read(0, unpagedListing).entries()).isEmpty();
        put(session, Verb.PUT, null, "for ever", Long.MAX_VALUE);
        assertThat(read(0, StateMachineOperation.size("map")).number()).isOne();
    }

    @Test
    void exportsValuesAndATokenFloorToANewGroup() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        put(session, Verb.PUT, null, "kept", 0);
        submit(session, StateMachineOperation.add("counter", 4));
        long token = submit(session, StateMachineOperation.acquire("lock", 1)).number();

        RaftStateMachine other = new RaftStateMachine((member, owner, requestId, given) -> {});
        state.exportedState(nowMillis).forEach(chunk -> other.importChunk(0, chunk));

        assertThat(other.read(new ClientRequest(0, 0, 0, StateMachineOperation.get("map", "key")))
                        .text())
                .isEqualTo("kept");
        assertThat(other.read(new ClientRequest(0, 0, 0, StateMachineOperation.getCounter("counter")))
                        .number())
                .isEqualTo(4);
        assertThat(other.isHeld("lock")).as("until its lease ends").isTrue();
        other.apply(1, RaftLogRequest.byLeader(nowMillis, StateMachineOperation.endSession(session)));
        StateMachineResponse opened =
                other.apply(1, RaftLogRequest.byLeader(nowMillis, StateMachineOperation.openSession("b", 5_000)));
        assertThat(opened).isNotNull();
        StateMachineResponse acquired = other.apply(
                2,
                new RaftLogRequest(
                        nowMillis, new ClientRequest(opened.number(), 1, 1, StateMachineOperation.acquire("lock", 1))));
        assertThat(acquired).isNotNull();
        assertThat(acquired.number()).isGreaterThan(token);
    }

    @Test
    void behavesTheSameAfterInstallingASnapshot() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        for (int i = 0; i < 5_000; i++) {
            submit(session, StateMachineOperation.put(Verb.PUT, "map", "key " + i, null, "x".repeat(100), i % 2));
        }
        ClientRequest add = new ClientRequest(session, nextNumber, nextNumber, StateMachineOperation.add("counter", 3));
        apply(add);
        submit(session, StateMachineOperation.acquire("lock", 1));
        submit(session, StateMachineOperation.acquire("lock", 2));
        List<List<StateMachineSnapshotEntry>> snapshot = state.snapshot();
        assertThat(snapshot).hasSizeGreaterThan(3);

        RaftStateMachine other = new RaftStateMachine((member, owner, requestId, token) -> {});
        other.install(index, snapshot);

        assertThat(other.snapshot()).isEqualTo(snapshot);
        assertThat(other.exportedState(nowMillis)).isEqualTo(state.exportedState(nowMillis));
        RaftLogRequest next = new RaftLogRequest(
                nowMillis + 1, new ClientRequest(session, 9_999, 9_999, StateMachineOperation.release("lock", 1)));
        state.apply(index + 1, next);
        other.apply(index + 1, next);
        assertThat(other.snapshot()).isEqualTo(state.snapshot());
    }

    @Test
    void grantsGreaterTokensThanAnUnknownEarlierGroup() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        for (int i = 0; i < 1_000; i++) {
            applyAsLeader(StateMachineOperation.tick());
        }
        long token = submit(session, StateMachineOperation.acquire("lock", 1)).number();

        nowMillis += 2;
        RaftStateMachine next = new RaftStateMachine((member, owner, requestId, given) -> {});
        StateMachineResponse opened =
                next.apply(1, RaftLogRequest.byLeader(nowMillis, StateMachineOperation.openSession("b", 5_000)));
        assertThat(opened).isNotNull();
        StateMachineResponse acquired = next.apply(
                2,
                new RaftLogRequest(
                        nowMillis, new ClientRequest(opened.number(), 1, 1, StateMachineOperation.acquire("lock", 1))));
        assertThat(acquired).isNotNull();
        assertThat(acquired.number()).isGreaterThan(token);
    }

    @Test
    void printsNoKeysOrValues() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        StateMachineOperation put =
                StateMachineOperation.put(Verb.PUT, "map", "secret key", "secret before", "secret value", 0);
        submit(session, put);

        assertThat(List.of(RaftLogRequest.byLeader(1, put), submit(session, put), state.snapshot())
                        .toString())
                .contains("PUT")
                .doesNotContain("secret");
    }

    @Test
    void countsTheSameBytesAsAReplicaThatInstallsItsSnapshot() {
        long session =
                applyAsLeader(StateMachineOperation.openSession("a", 5_000)).number();
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 2_000; i++) {
            String name = "name " + random.nextInt(3);
            String value = random.nextInt(3) == 0 ? null : "x".repeat(random.nextInt(50));
            StateMachineOperation command = switch (random.nextInt(20)) {
                case 0 -> StateMachineOperation.clear(name);
                case 1 -> StateMachineOperation.add(name, 1);
                default -> StateMachineOperation.put(Verb.PUT, name, "key " + random.nextInt(4), null, value, 0);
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
