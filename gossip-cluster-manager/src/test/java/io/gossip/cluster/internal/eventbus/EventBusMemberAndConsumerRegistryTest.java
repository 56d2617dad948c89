/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.KeyChange;
import io.vertx.core.spi.cluster.NodeListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventBusMemberAndConsumerRegistryTest implements NodeListener {
    private final NodeIdentity other = new NodeIdentity("b", 1, GossipAddress.parse("127.0.0.1:2"));
    private final MemberTable table =
            new MemberTable(new NodeIdentity("a", 1, GossipAddress.parse("127.0.0.1:1")), id -> false, 0);
    private final EventBusMemberAndConsumerRegistry members = new EventBusMemberAndConsumerRegistry(table, () -> 0);
    private final KeyChange joining = new KeyChange(EventBusReservedKeys.NODE, "{}", 2, KeyChange.Kind.SET);
    private final List<String> notifications = new ArrayList<>();

    @Override
    public void nodeAdded(String nodeId) {
        notifications.add("added");
    }

    @Override
    public void nodeLeft(String nodeId) {
        notifications.add("left");
    }

    @BeforeEach
    void addOtherMember() {
        members.nodeListener(this);
        members.changed(table.apply(List.of(new ClusterEvent.MemberAlive(other)), 0));
        keys(false, 2, 0, joining);
    }

    private void keys(boolean reset, long maxVersion, long lastGcVersion, KeyChange... changes) {
        members.changed(table.apply(
                List.of(new ClusterEvent.KeysChanged(other, reset, maxVersion, lastGcVersion, List.of(changes))), 0));
    }

    @Test
    void aMemberIsAbsentWhileItsSignerIsNotTrusted() {
        keys(true, 2, 0);
        assertThat(members.present()).isEmpty();

        keys(true, 2, 0, joining);
        assertThat(notifications).containsExactly("added", "left", "added");
    }

    @Test
    void aMemberStaysPresentWhileItsKeysArriveAgainInParts() {
        keys(true, 0, 8);
        keys(true, 1, 9, new KeyChange("colour", "green", 1, KeyChange.Kind.SET));
        keys(false, 9, 9, joining);

        assertThat(notifications).containsExactly("added");
    }
}
