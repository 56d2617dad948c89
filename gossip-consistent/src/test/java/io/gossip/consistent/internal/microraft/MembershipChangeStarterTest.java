/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.internal.timer.TimerHandle;
import io.microraft.RaftConfig;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipChangeStarterTest {
    @Test
    void noChangeMayStartWhileATransferOutlastsItsTimer() {
        PlainRaftGroup group = PlainRaftGroup.led(RaftConfig.DEFAULT_RAFT_CONFIG, "abc");
        List<Runnable> timers = new ArrayList<>();
        MembershipChangeStarter changes = new MembershipChangeStarter(
                group.node('a'),
                (delayMillis, task) -> {
                    timers.add(task);
                    return TimerHandle.NONE;
                },
                () -> {});
        group.lose(packet -> packet.involves('c'));
        changes.passLeadership(new PlainRaftGroup.Name('c'));
        group.run(1);

        timers.forEach(Runnable::run);
        assertThat(changes.isPending()).isTrue();

        group.run(15);
        assertThat(changes.isPending()).isFalse();
    }
}
