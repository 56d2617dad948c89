/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardingTest extends SimulatedGroupTestBase {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void servesAVoterThatHasLostOnlyItsLinkToTheLeader(int direction) {
        start(1 + direction, settings(3), 3);
        Machine leader = world.leader();
        Machine voter = follower();
        HeldLock held = await(voter.member.acquire("held", 1_000));
        HeldLock awaited = await(leader.member.acquire("awaited", 1_000));
        CompletableFuture<HeldLock> waiter = voter.member.acquire("awaited", 60_000);

        switch (direction) {
            case 0 -> world.cutLink(leader, voter);
            case 1 -> world.cutLinkOneWay(leader, voter);
            default -> world.cutLinkOneWay(voter, leader);
        }

        for (int i = 1; i <= 15; i++) {
            assertThat(increment(voter)).isEqualTo(i);
            world.run(1_000);
        }
        awaited.release();
        world.run(50);
        assertThat(waiter).isCompleted();
        assertThat(held.lost()).isNotDone();
        assertThat(voter.member.view().trouble()).isNull();
    }

    @Test
    void returnsToTheDirectLinkWhenItWorksAgain() {
        start(1, settings(3), 3);
        Machine voter = follower();
        List<ConsistentDataMessage> forwarded = new ArrayList<>();
        world.beforeSend((sender, message) -> {
            if (message instanceof ConsistentDataMessage.Forward) {
                forwarded.add(message);
            }
        });
        world.cutLink(world.leader(), voter);
        increment(voter);
        assertThat(forwarded).isNotEmpty();

        world.heal();
        world.run(2_000);
        forwarded.clear();
        increment(voter);

        assertThat(forwarded).isEmpty();
    }
}
