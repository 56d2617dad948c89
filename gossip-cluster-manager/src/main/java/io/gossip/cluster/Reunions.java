/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.keys.BusKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Decides when the connection to a member is stale. TCP doubles its pause with each try that fails, so a connection that has lived
 * through a cut stays silent for up to as long again, while gossip says that the member is back.
 *
 * <p>Replies take the connection of the other side, which may not have noticed the cut. So who sees a member come back tells it.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class Reunions {
    private final String ownKey;
    private final Consumer<String> renew;
    private final BiConsumer<String, Optional<String>> write;
    private final Map<NodeIdentity, Integer> deaths = new HashMap<>();

    /** {@code renew} takes the name of a member on the bus, {@code write} a reserved key with its value, or none to delete it. */
    Reunions(NodeIdentity self, Consumer<String> renew, BiConsumer<String, Optional<String>> write) {
        this.ownKey = key(self);
        this.renew = renew;
        this.write = write;
    }

    private static String key(NodeIdentity missed) {
        return BusKeys.MISSED + BusKeys.nodeId(missed);
    }

    void changed(ClusterEvent event) {
        NodeIdentity member = event.identity();
        if (event instanceof ClusterEvent.MemberDead) {
            deaths.merge(member, 1, Integer::sum);
            renew.accept(BusKeys.nodeId(member)); // its requests may be back before its heartbeats are
        } else if (event instanceof ClusterEvent.MemberAlive && deaths.containsKey(member)) {
            renew.accept(BusKeys.nodeId(member));
            write.accept(key(member), Optional.of(String.valueOf(deaths.get(member))));
        } else if (event instanceof ClusterEvent.MemberRemoved && deaths.remove(member) != null) {
            write.accept(key(member), Optional.empty());
        } else if (event instanceof ClusterEvent.KeysChanged keys
                && keys.changes().stream().anyMatch(change -> change.key().equals(ownKey))) {
            renew.accept(BusKeys.nodeId(member));
        }
    }
}
