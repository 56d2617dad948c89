/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The model of a range of map entries that are always overwritten together, by one client at a time. */
final class EntryRangeModel {
    private final MemberHandle.Keys keys;
    private final Set<Integer> indeterminate = new HashSet<>();
    private int acknowledged;
    private int lastVersion;

    EntryRangeModel(MemberHandle.Keys keys) {
        this.keys = keys;
    }

    MemberHandle.Keys keys() {
        return keys;
    }

    /** Returns the version for the next overwrite. Unless it is acknowledged, it may take effect at any later time. */
    int beginWrite() {
        indeterminate.add(++lastVersion);
        return lastVersion;
    }

    void acknowledge(int version) {
        indeterminate.remove(version);
        acknowledged = version;
    }

    /** Fails if an entry has a version that it cannot have. A missing entry has version 0. */
    void check(List<Integer> versions) {
        assertThat(versions)
                .as("versions of %s, with %d acknowledged and %s indeterminate", keys, acknowledged, indeterminate)
                .hasSize(keys.count())
                .allMatch(version -> version == acknowledged || indeterminate.contains(version));
    }
}
