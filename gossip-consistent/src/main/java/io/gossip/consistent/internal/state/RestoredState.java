/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Counter;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Time;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the state with which a group continues from a backup.
 *
 * <p>Maps and counters come from the backup. Sessions and locks come from the current state, because their holders may be
 * running, and must get their whole lease to notice the loss. Tokens continue above those of both, and above the
 * wall clock, which bounds those that were granted after the backup.
 */
public final class RestoredState {
    private RestoredState() {}

    /** Combines two {@linkplain RaftStateMachine#exportedState exports}. {@code wallMillis} is the time if {@code current} is empty. */
    public static List<List<StateMachineSnapshotEntry>> of(
            List<List<StateMachineSnapshotEntry>> backup,
            List<List<StateMachineSnapshotEntry>> current,
            long wallMillis) {
        Time now = time(current).orElse(new Time(wallMillis, 0));
        Time then = time(backup).orElse(now);
        long tokenBound = Math.max(now.indexOffset(), then.indexOffset());
        Stream<StateMachineSnapshotEntry> start =
                Stream.of(new Time(now.millis(), Math.max(tokenBound, RaftStateMachine.firstToken(wallMillis))));
        Stream<StateMachineSnapshotEntry> values =
                items(backup).filter(RestoredState::isValue).map(item -> postponed(item, now.millis() - then.millis()));
        Stream<StateMachineSnapshotEntry> sessions =
                items(current).filter(item -> !isValue(item) && !(item instanceof Time));
        return RaftStateMachine.chunks(
                Stream.concat(Stream.concat(start, values), sessions).toList());
    }

    private static StateMachineSnapshotEntry postponed(StateMachineSnapshotEntry item, long millis) {
        if (item instanceof MapEntry entry && entry.expiresAtMillis() != 0) {
            long expiry = entry.expiresAtMillis() + Math.min(millis, Long.MAX_VALUE - entry.expiresAtMillis());
            return new MapEntry(entry.map(), entry.key(), entry.value(), Math.max(1, expiry));
        }
        return item;
    }

    private static boolean isValue(StateMachineSnapshotEntry item) {
        return item instanceof MapEntry || item instanceof Counter;
    }

    private static Optional<Time> time(List<List<StateMachineSnapshotEntry>> state) {
        return items(state).filter(Time.class::isInstance).map(Time.class::cast).findFirst();
    }

    private static Stream<StateMachineSnapshotEntry> items(List<List<StateMachineSnapshotEntry>> state) {
        return state.stream().flatMap(List::stream);
    }
}
