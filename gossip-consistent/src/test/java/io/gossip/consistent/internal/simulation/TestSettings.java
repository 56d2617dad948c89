/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.group.RaftMemberSettings;

/** Creates group settings for tests. */
public final class TestSettings {
    private TestSettings() {}

    /** Returns settings with three voters, a bootstrap timeout of a minute, no lossy recovery and no state limit. */
    public static RaftMemberSettings of(int expectedMembers, long leaseMillis, int snapshotEntries) {
        return new RaftMemberSettings(
                expectedMembers,
                true,
                3,
                leaseMillis,
                snapshotEntries,
                60_000,
                RaftMemberSettings.NEVER,
                Long.MAX_VALUE);
    }
}
