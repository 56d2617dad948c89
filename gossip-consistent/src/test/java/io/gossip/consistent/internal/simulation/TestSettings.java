/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.group.GroupSettings;

/** Creates group settings for tests. */
public final class TestSettings {
    private TestSettings() {}

    /** Returns settings with three voters, a bootstrap timeout of a minute, no lossy recovery and no state limit. */
    public static GroupSettings of(int expectedMembers, long leaseMillis, int snapshotEntries) {
        return new GroupSettings(
                expectedMembers, true, 3, leaseMillis, snapshotEntries, 60_000, GroupSettings.NEVER, Long.MAX_VALUE);
    }
}
