/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.state.Listing.Row;
import io.gossip.consistent.internal.state.ListingQuery.Kind;
import io.gossip.consistent.internal.state.StateMachineOperation.Acquire;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.EndSession;
import io.gossip.consistent.internal.state.StateMachineOperation.OpenSession;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import io.gossip.consistent.internal.state.StateMachineOperation.Release;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The listings of one state machine. */
class ListingTest {
    private final RaftStateMachine state = new RaftStateMachine((member, session, requestId, token) -> {});
    private long index;
    private final long first = apply(0, new OpenSession("first", 5_000)).session();
    private final long second = apply(0, new OpenSession("second", 5_000)).session();

    private <R extends StateMachineResponse> R apply(long session, StateMachineOperation<R> command) {
        index++;
        return command.decode(Objects.requireNonNull(state.apply(
                index, new RaftLogRequest(1_000 + index, new ClientRequest(session, index, index, command)))));
    }

    private static List<Row> all(RaftStateMachine source, Kind kind, String prefix, int limit) {
        List<Row> rows = new ArrayList<>();
        Listing page;
        do {
            String after = rows.isEmpty() ? null : rows.get(rows.size() - 1).name();
            page = source.list(new ListingQuery(kind, prefix, after, limit));
            assertThat(page.rows()).hasSizeLessThanOrEqualTo(limit);
            rows.addAll(page.rows());
        } while (page.hasMore());
        return rows;
    }

    @Test
    void followsALockFromHolderToHolder() {
        long token = apply(first, new Acquire("door", 1, false)).token();
        apply(second, new Acquire("door", 1, false));
        assertThat(all(state, Kind.LOCKS, "", 1)).containsExactly(new Row("door", "first", 1, token));

        apply(0, new EndSession(first));
        assertThat(all(state, Kind.LOCKS, "", 1)).containsExactly(new Row("door", "second", 0, state.highestToken()));

        apply(second, new Release("door", 1));
        assertThat(all(state, Kind.LOCKS, "", 1)).isEmpty();
    }

    @Test
    void agreesWithTheSnapshotAfterRandomWritesAndAfterItsInstallation() {
        SplittableRandom random = new SplittableRandom(45);
        RaftStateMachine copy = new RaftStateMachine((member, session, requestId, token) -> {});
        for (int i = 0; i < 3_000; i++) {
            String name = Integer.toString(random.nextInt(30), 3);
            String value = random.nextBoolean() ? null : "x".repeat(random.nextInt(20));
            StateMachineOperation<?> command = switch (random.nextInt(10)) {
                case 0 -> new Clear(name);
                case 1 -> new Add(name, 7);
                case 2 -> new Acquire(name, 1 + random.nextInt(2), false);
                case 3 -> new Release(name, 1 + random.nextInt(2));
                default ->
                    new Put(Condition.ALWAYS, name, "k" + random.nextInt(3), null, value, random.nextInt(3) * 40L);
            };
            apply(first, command);
            copy.install(index, state.snapshot());
            String prefix = List.of("", "1", "20", "3").get(random.nextInt(4));
            assertThat(all(copy, Kind.LOCKS, prefix, 2)).isEqualTo(all(state, Kind.LOCKS, prefix, 1_000));
            for (Kind kind : List.of(Kind.MAPS, Kind.COUNTERS)) {
                List<Row> expected = fromSnapshot(kind).stream()
                        .filter(row -> row.name().startsWith(prefix))
                        .toList();
                assertThat(all(state, kind, prefix, 1 + random.nextInt(5))).isEqualTo(expected);
                assertThat(all(copy, kind, prefix, 1_000)).isEqualTo(expected);
            }
            assertThat(Stream.concat(fromSnapshot(Kind.MAPS).stream(), fromSnapshot(Kind.COUNTERS).stream())
                            .mapToLong(Row::amount)
                            .sum())
                    .isEqualTo(state.bytes());
        }
        assertThat(fromSnapshot(Kind.MAPS)).isNotEmpty();
        assertThat(all(copy, Kind.LOCKS, "", 1_000)).isNotEmpty();
    }

    private List<Row> fromSnapshot(Kind kind) {
        TreeMap<String, Row> rows = new TreeMap<>();
        state.snapshot().stream().flatMap(List::stream).forEach(item -> {
            if (kind == Kind.COUNTERS && item instanceof Counter counter) {
                rows.put(
                        counter.name(),
                        new Row(counter.name(), "", 0, 200L + counter.name().length()));
            } else if (kind == Kind.MAPS && item instanceof MapEntry entry) {
                String map = entry.map();
                Row row = rows.getOrDefault(map, new Row(map, "", 0, 200L + map.length()));
                long bytes = 200L + entry.key().length() + entry.value().length();
                rows.put(map, new Row(map, "", row.count() + 1, row.amount() + bytes));
            }
        });
        return List.copyOf(rows.values());
    }

    @Test
    void pagesThroughLongNamesThatDifferOnlyAtTheirEnds() {
        String common = "x".repeat(199) + "😀" + "y".repeat(10_000);
        for (int i = 0; i < 1_000; i++) {
            apply(first, new Acquire(common + i, i, false));
        }
        apply(first, new Release(common + 0, 0));

        assertThat(state.list(new ListingQuery(Kind.LOCKS, "", null, 1_000)).rows())
                .hasSizeBetween(1, 300);
        assertThat(all(state, Kind.LOCKS, "xx", 1_000))
                .extracting(Row::name)
                .hasSize(999)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("x{199}…[0-9a-f]{16}"));
    }

    @Test
    void looksUpOnlyTheRowsOfOnePageAmong100000Locks() {
        LockTable locks = new LockTable((session, request, token) -> {});
        for (int i = 0; i < 100_000; i++) {
            locks.acquire("lock-%05d".formatted(i), i, 1, 1);
        }
        List<Long> visited = new ArrayList<>();

        boolean hasMore = locks.list(
                new ListingQuery(Kind.LOCKS, "lock-", "lock-90000", 3),
                session -> {
                    visited.add(session);
                    return "member";
                },
                new ArrayList<>());

        assertThat(visited).containsExactly(90_001L, 90_002L, 90_003L);
        assertThat(hasMore).isTrue();
    }

    @Test
    void rejectsQueriesThatAreOutOfRange() {
        String text = "x".repeat(218);
        assertThatThrownBy(() -> new ListingQuery(Kind.LOCKS, "", null, 0)).hasMessageContaining("'limit'");
        assertThatThrownBy(() -> new ListingQuery(Kind.LOCKS, "", null, 1_001)).hasMessageContaining("'limit'");
        assertThatThrownBy(() -> new ListingQuery(Kind.LOCKS, text, null, 1)).hasMessageContaining("'prefix'");
        assertThatThrownBy(() -> new ListingQuery(Kind.LOCKS, "", text, 1)).hasMessageContaining("'after'");
    }
}
