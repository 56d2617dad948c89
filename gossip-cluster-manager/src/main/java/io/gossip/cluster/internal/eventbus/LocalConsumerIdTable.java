/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The IDs (sequence numbers) of this member's event bus consumers, by address. Not thread-safe. */
public final class LocalConsumerIdTable {
    /**
     * Above this limit, only the count is announced, which is all that the bus uses. A list of scattered numbers could
     * exceed a datagram.
     */
    private static final int MAX_LISTED_CONSUMERS = 256;

    private final Map<String, Set<Long>> byAddress = new HashMap<>();

    public void change(String address, long number, boolean added) {
        Set<Long> numbers = byAddress.computeIfAbsent(address, same -> new TreeSet<>());
        if (added) {
            numbers.add(number);
        } else {
            numbers.remove(number);
        }
        if (numbers.isEmpty()) {
            byAddress.remove(address);
        }
    }

    /** {@return the sequence numbers for an address in ascending order; not to be modified} */
    public Set<Long> of(String address) {
        return byAddress.getOrDefault(address, Set.of());
    }

    public boolean isEmpty() {
        return byAddress.isEmpty();
    }

    /** {@return the value of the gossip key for an address; empty if the address has no consumer} */
    public Optional<String> value(String address) {
        Set<Long> numbers = of(address);
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                numbers.size() > MAX_LISTED_CONSUMERS
                        ? "1-" + numbers.size()
                        : EventBusReservedKeys.writeNumbers(List.copyOf(numbers)));
    }
}
