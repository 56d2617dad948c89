/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.LockEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.MapEntry;
import io.gossip.consistent.internal.state.StateMachineSnapshotEntry.Time;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoredStateTest {
    @Test
    void continuesFromTheWallClockIfNoReplicaHasSurvived() {
        List<StateMachineSnapshotEntry> backup = List.of(
                new Time(1_000, 7),
                new MapEntry("m", "soon", "", 1_500),
                new MapEntry("m", "late", "", Long.MAX_VALUE),
                new LockEntry("lock", 1, 1, 2));

        assertThat(RestoredState.of(List.of(backup), List.of(), 9_000))
                .containsExactly(List.of(
                        new Time(9_000, RaftStateMachine.firstToken(9_000)),
                        new MapEntry("m", "soon", "", 9_500),
                        new MapEntry("m", "late", "", Long.MAX_VALUE)));
    }
}
