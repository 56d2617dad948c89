/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gossip spreads the name of a new group, but the proposer ends before any of its invitations has arrived. */
class LostInvitationsTest extends SimulatedGroupTestBase {
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void theOtherInitialVotersStartTheGroup(int members) {
        world = new SimulatedWorld(1, settings(members));
        List<Machine> inviters = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.StartReplica && inviters.isEmpty()) {
                inviters.add(sender);
                world.dropMessagesFrom(sender);
            }
        });
        for (int i = 0; i < members; i++) {
            world.start("m" + i);
        }
        world.runUntil(
                () -> world.machines().stream()
                        .allMatch(machine -> machine.member.view().group() != null),
                10_000);
        Machine proposer = inviters.get(0);
        String group = proposer.member.view().group();

        world.kill(proposer);
        Machine added = world.start("added");

        awaitVoters(3);
        assertThat(increment(added)).isOne();
        assertThat(added.member.view().group()).isEqualTo(group);
    }
}
