/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.NodeState;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventBusMemberAndConsumerRegistryTest implements NodeListener {
    private final NodeIdentity other = new NodeIdentity("b", 1, GossipAddress.parse("127.0.0.1:2"));
    private final MemberTable table =
            new MemberTable(new NodeIdentity("a", 1, GossipAddress.parse("127.0.0.1:1")), id -> false, 0);
    private final NodeState stored = new NodeState(other);
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final EventBusMemberAndConsumerRegistry members = new EventBusMemberAndConsumerRegistry(
            table, (member, prefix) -> stored.visible(prefix), Duration.ofMinutes(1), () -> 0, (millis, task) -> {
                timers.add(task);
                return () -> timers.remove(task);
            });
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
        members.roster().listener(this);
        members.changed(table.apply(List.of(new ClusterEvent.MemberAlive(other)), 0));
        keys(false, 2, 0, joining);
    }

    private void keys(boolean reset, long maxVersion, long lastGcVersion, KeyChange... changes) {
        members.changed(table.apply(
                List.of(new ClusterEvent.KeysChanged(other, reset, maxVersion, lastGcVersion, List.of(changes))), 0));
    }

    /** {@return the sizes of the updates from now on} */
    private List<Integer> listen() {
        List<Integer> sizes = new ArrayList<>();
        members.registrationListener(new RegistrationListener() {
            @Override
            public void registrationsUpdated(RegistrationUpdateEvent event) {
                sizes.add(event.registrations().size());
            }
        });
        return sizes;
    }

    private void consumers(int count) {
        KeyChange.Kind kind = count == 0 ? KeyChange.Kind.DELETED : KeyChange.Kind.SET;
        keys(false, 3, 0, new KeyChange(EventBusReservedKeys.CONSUMERS + "news", "1-" + count, 3, kind));
    }

    @Test
    void theConsumersOfADeadMemberAreDroppedAndReadAgainWhenItReturns() {
        consumers(3);
        List<Integer> sizes = listen();
        members.changed(table.apply(List.of(new ClusterEvent.MemberDead(other)), 0));
        stored.set(EventBusReservedKeys.CONSUMERS + "sport", "1-2", 0);

        members.changed(table.apply(List.of(new ClusterEvent.MemberAlive(other)), 0));

        assertThat(sizes).containsExactly(0, 2);
        assertThat(members.registrations("news")).isEmpty();
    }

    @Test
    void theChangesOfACrowdedAddressShareOneUpdate() {
        consumers(1_000);
        List<Integer> sizes = listen();
        members.localOnly("news", 1, true);

        for (int i = 2; i <= 1_000; i++) {
            consumers(1_000 + i);
            members.localOnly("news", i, true);
        }
        timers.remove().run();
        consumers(1);
        timers.remove().run();

        assertThat(sizes).containsExactly(1_001, 3_000, 1_001);
        assertThat(timers).isEmpty();
    }

    @Test
    void firstAndLastConsumersAndSmallAddressesAreReportedAtOnce() {
        List<Integer> sizes = listen();

        consumers(1_000);
        members.localOnly("news", 1, true);
        members.localOnly("news", 1, false);
        consumers(0);
        consumers(1);
        consumers(2);

        assertThat(sizes).containsExactly(1_000, 1_001, 1_000, 0, 1, 2);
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
