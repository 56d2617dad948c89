/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognizes a bounded number of recently seen addresses, so that the caller acts once per address instead of once per
 * datagram.
 */
final class OncePerAddressFilter {
    private final Map<GossipAddress, Boolean> addresses = new LinkedHashMap<>();
    private final int capacity;

    OncePerAddressFilter(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an address, and returns whether it was absent. */
    boolean add(GossipAddress address) {
        if (addresses.putIfAbsent(address, Boolean.TRUE) != null) {
            return false;
        }
        if (addresses.size() > capacity) {
            addresses.remove(addresses.keySet().iterator().next());
        }
        return true;
    }

    void clear() {
        addresses.clear();
    }
}
