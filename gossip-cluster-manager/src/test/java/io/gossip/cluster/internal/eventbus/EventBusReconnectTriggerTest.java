/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.Pause;
import io.gossip.core.state.KeyChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventBusReconnectTriggerTest {
    private final NodeIdentity one = new NodeIdentity("a", 1, GossipAddress.parse("127.0.0.1:1"));
    private final NodeIdentity two = new NodeIdentity("b", 1, GossipAddress.parse("127.0.0.1:2"));
    private final List<String> reconnected = new ArrayList<>();
    private final Map<String, Optional<String>> written = new HashMap<>();
    private final EventBusReconnectTrigger atOne = new EventBusReconnectTrigger(one, reconnected::add, written::put);

    private final MemberTable members = new MemberTable(one, id -> false, 0);

    private void changeAtOne(ClusterEvent event) {
        members.apply(List.of(event), 0).forEach(atOne::changed);
    }

    @Test
    void keepsTheConnectionWhenAMemberJoinsAndLeavesGracefully() {
        changeAtOne(new ClusterEvent.MemberAlive(two));
        changeAtOne(new ClusterEvent.MemberLeft(two));

        assertThat(reconnected).isEmpty();
        assertThat(written).isEmpty();
    }

    @Test
    void bothMembersReconnectAlthoughOnlyOneNoticedThePartition() {
        changeAtOne(new ClusterEvent.MemberAlive(two));
        changeAtOne(new ClusterEvent.MemberDead(two));
        reconnected.clear();
        changeAtOne(new ClusterEvent.MemberAlive(two));

        List<KeyChange> changes = new ArrayList<>();
        written.forEach((key, value) -> changes.add(new KeyChange(key, value.orElseThrow(), 1, KeyChange.Kind.SET)));
        new EventBusReconnectTrigger(two, reconnected::add, written::put)
                .changed(new MemberEvent.KeysChanged(members.self(), false, changes, List.of()));

        assertThat(reconnected).containsExactly("b@1", "a@1");
    }

    @Test
    void keepsTheConnectionThroughALongPauseUnlessItEndsInDeath() {
        changeAtOne(new ClusterEvent.MemberAlive(two));
        changeAtOne(new ClusterEvent.MemberDead(two));
        changeAtOne(new ClusterEvent.MemberAlive(two));
        reconnected.clear();

        for (Pause pause : List.of(Pause.SHORT, Pause.LONG, Pause.NONE, Pause.LONG)) {
            members.setPause(two, pause, 0).forEach(atOne::changed);
        }
        assertThat(reconnected).isEmpty();

        changeAtOne(new ClusterEvent.MemberDead(two));
        assertThat(reconnected).containsExactly("b@1");
    }

    @Test
    void deletesItsKeyWhenTheMemberIsRemoved() {
        changeAtOne(new ClusterEvent.MemberAlive(two));
        changeAtOne(new ClusterEvent.MemberDead(two));
        changeAtOne(new ClusterEvent.MemberAlive(two));
        changeAtOne(new ClusterEvent.MemberRemoved(two));

        assertThat(written.values()).containsExactly(Optional.empty());
    }
}
