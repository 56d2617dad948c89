/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.transport.GossipNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The services that an operator has taken out of use at each node. They are kept apart from the claims and their health, so a drain
 * survives renewals, expiry and redeployment. It is not persisted, because a process must not start drained.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class DrainedNames {
    /** Stands for all services, also later ones. No offer can have this name. */
    static final String ALL = "*";

    private final Map<GossipNode, Set<String>> byNode = new WeakHashMap<>();

    /** A member's offers return on its next node, such as after a reload, and so does their drain. */
    private final Map<Offers, Set<String>> suspended = new WeakHashMap<>();

    boolean covers(GossipNode node, String name) {
        Set<String> names = byNode.getOrDefault(node, Set.of());
        return names.contains(ALL) || names.contains(name);
    }

    /** {@return the names at a node, which the caller may change} */
    Set<String> at(GossipNode node) {
        return byNode.computeIfAbsent(node, first -> new HashSet<>());
    }

    void detach(Offers member, GossipNode node) {
        suspended.put(member, at(node));
    }

    void attach(Offers member, GossipNode node) {
        Set<String> former = suspended.remove(member);
        if (former != null) {
            byNode.putIfAbsent(node, former);
        }
    }
}
