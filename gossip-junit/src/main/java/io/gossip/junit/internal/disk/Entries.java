/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The names in a directory. A power cut keeps a prefix of the unflushed changes, as a journaling file system does. */
final class Entries {
    /** The flushed state, followed by the state after each unflushed change. */
    private final List<Map<String, Inode>> versions = new ArrayList<>(List.of(Map.of()));

    Entries copy() {
        Entries copy = new Entries();
        copy.versions.clear();
        copy.versions.addAll(versions);
        return copy;
    }

    /** {@return the entries, sorted by name} */
    Map<String, Inode> current() {
        return versions.getLast();
    }

    /** {@return the entries as of the last flush} */
    Map<String, Inode> flushed() {
        return versions.get(0);
    }

    void change(Consumer<Map<String, Inode>> change) {
        Map<String, Inode> next = new TreeMap<>(current());
        change.accept(next);
        versions.add(next);
    }

    void force() {
        keep(current());
    }

    void losePower(SplittableRandom random) {
        keep(versions.get(random.nextInt(versions.size())));
    }

    private void keep(Map<String, Inode> version) {
        versions.clear();
        versions.add(version);
    }
}
