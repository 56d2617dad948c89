/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates and sorts the entries of an externally supplied state before they replace a node state. */
final class ExternalNodeStateValidator {
    private ExternalNodeStateValidator() {}

    static List<KeyMutation> inVersionOrder(List<KeyMutation> entries, long maxVersion) {
        List<KeyMutation> inOrder = new ArrayList<>(entries);
        inOrder.sort((a, b) -> Long.compareUnsigned(a.version(), b.version()));
        Set<String> keys = new HashSet<>();
        long previous = 0;
        for (KeyMutation entry : inOrder) {
            if (entry.version() == 0) {
                throw invalidEntry(entry, "has version 0");
            }
            if (entry.version() == previous) {
                throw invalidEntry(entry, "has version " + text(previous) + ", which another key also has");
            }
            if (Long.compareUnsigned(entry.version(), maxVersion) > 0) {
                throw invalidEntry(
                        entry, "has version " + text(entry.version()) + " above max version " + text(maxVersion));
            }
            if (!keys.add(entry.key())) {
                throw invalidEntry(entry, "occurs twice");
            }
            previous = entry.version();
        }
        return inOrder;
    }

    private static IllegalArgumentException invalidEntry(KeyMutation entry, String problem) {
        return new IllegalArgumentException("cannot replace the node state: key '" + entry.key() + "' " + problem
                + ". Pass each key once, with distinct versions from 1 to the max version");
    }

    private static String text(long version) {
        return Long.toUnsignedString(version);
    }
}
