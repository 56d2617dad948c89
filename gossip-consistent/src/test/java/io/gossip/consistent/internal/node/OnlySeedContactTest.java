/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.seeds.Presence;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.SeedReplies;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OnlySeedContactTest {
    @Test
    void aSeedAddressIsMissingOnlyWhileGossipRemembersADeadMemberThere() {
        GossipAddress address = GossipAddress.parse("127.0.0.1:2");
        NodeIdentity seed = new NodeIdentity("seed", 1, address);
        MemberTable members =
                new MemberTable(new NodeIdentity("self", 1, GossipAddress.parse("127.0.0.1:1")), id -> false, 0);
        Presence presence = new Presence(members, new SeedReplies());
        assertThat(presence.isMissingAt(address)).isFalse();

        members.apply(List.of(new ClusterEvent.MemberAlive(seed)), 0);
        assertThat(presence.isMissingAt(address)).isFalse();

        members.apply(List.of(new ClusterEvent.MemberDead(seed)), 0);
        assertThat(presence.isMissingAt(address)).isTrue();

        members.apply(List.of(new ClusterEvent.MemberRemoved(seed)), 0);
        assertThat(presence.isMissingAt(address)).isFalse();
    }

    @Test
    void aMissingSeedNodeIsContactedOnceASecondAfterTheFirstMinute() {
        assertThat(LongStream.rangeClosed(1, 300).filter(SeedContacts::isContactDue))
                .hasSize(300);
        assertThat(LongStream.rangeClosed(301, 600).filter(SeedContacts::isContactDue))
                .hasSize(60);
    }
}
