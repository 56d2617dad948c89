/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OnlySeedContactTest {
    @Test
    void aSeedAddressIsMissingOnlyWhileGossipRemembersADeadMemberThere() {
        GossipAddress address = GossipAddress.parse("127.0.0.1:2");
        NodeIdentity seed = new NodeIdentity("seed", 1, address);
        GossipRaftMemberTracker tracker =
                new GossipRaftMemberTracker(new NodeIdentity("self", 1, GossipAddress.parse("127.0.0.1:1")));
        assertThat(tracker.isMissingAt(address)).isFalse();

        tracker.update(List.of(new ClusterEvent.MemberAlive(seed)));
        assertThat(tracker.isMissingAt(address)).isFalse();

        tracker.update(List.of(new ClusterEvent.MemberDead(seed)));
        assertThat(tracker.isMissingAt(address)).isTrue();

        tracker.update(List.of(new ClusterEvent.MemberRemoved(seed)));
        assertThat(tracker.isMissingAt(address)).isFalse();
    }

    @Test
    void aMissingSeedNodeIsContactedOnceASecondAfterTheFirstMinute() {
        assertThat(LongStream.rangeClosed(1, 300).filter(BootstrapSeedReachabilityCheck::isContactDue))
                .hasSize(300);
        assertThat(LongStream.rangeClosed(301, 600).filter(BootstrapSeedReachabilityCheck::isContactDue))
                .hasSize(60);
    }
}
