/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.keys.BusKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The sequence numbers of some consumers of this member, by address. Confined. */
final class OwnConsumers {
    /** Of more than these only the count is told, which is all that the bus uses: scattered numbers would outgrow a datagram. */
    private static final int MOST_TOLD = 256;

    private final Map<String, Set<Long>> byAddress = new HashMap<>();

    void change(String address, long number, boolean added) {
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

    /** {@return in ascending order; not to be changed} */
    Set<Long> of(String address) {
        return byAddress.getOrDefault(address, Set.of());
    }

    boolean isEmpty() {
        return byAddress.isEmpty();
    }

    /** {@return the value of the key for an address; empty if nobody listens} */
    Optional<String> value(String address) {
        Set<Long> numbers = of(address);
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                numbers.size() > MOST_TOLD ? "1-" + numbers.size() : BusKeys.writeNumbers(List.copyOf(numbers)));
    }
}
