/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.Life;
import java.util.List;

/** What one process knows of the others through gossip: their keys, and whether they are live. */
public final class GossipInvariants {
    private final Life observer;
    private final Findings findings;

    public GossipInvariants(Life observer, Findings findings) {
        this.observer = observer;
        this.findings = findings;
    }

    /** Notes a complete copy of a member's keys, and the owner's own at that moment. A copy that is behind promises nothing. */
    public void holds(NodeSnapshot copy, NodeSnapshot original) {
        if (copy.maxVersion() == original.maxVersion()) {
            findings.check(
                    Checker.EQUAL_KEYS,
                    lasting(copy).equals(lasting(original)),
                    () -> observer + " is up to date with " + copy.identity() + ", but has " + only(copy, original)
                            + " instead of " + only(original, copy));
        }
    }

    /** Each member drops tombstones and expiring values by its own clock. */
    private static List<KeyMutation> lasting(NodeSnapshot state) {
        return state.entries().stream()
                .filter(entry -> entry.status() == EntryStatus.SET)
                .toList();
    }

    private static List<KeyMutation> only(NodeSnapshot state, NodeSnapshot other) {
        return lasting(state).stream()
                .filter(entry -> !other.entries().contains(entry))
                .toList();
    }

    /** Notes whether the member table, which all other parts read, and the engine take a member for live. */
    public void lists(Object member, boolean isLiveInTable, boolean isLiveInEngine) {
        findings.check(
                Checker.MEMBER_TABLE,
                isLiveInTable == isLiveInEngine,
                () -> "At " + observer + ", " + member + " is live only in the "
                        + (isLiveInTable ? "member table" : "engine"));
    }
}
