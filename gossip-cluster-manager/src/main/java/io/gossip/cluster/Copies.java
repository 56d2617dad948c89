/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.core.identity.NodeIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What the members' keys say about one entry of a shared map: the latest write, who has it, and who still has an earlier one.
 *
 * <p>The latest write is not forgotten at once with its last copy. The keys of two members arrive in any order, so one may be seen to
 * drop its copy before the write is here that made it do so; the entry must not be missing in between.
 */
final class Copies {
    /** How long a removal is remembered at least: a member cut off for longer may bring back what it missed the removal of. */
    private static final long REMOVAL_MILLIS = 600_000;

    private final Set<NodeIdentity> holders = new HashSet<>(2);
    /** Who has an earlier value, and when that expires. A dead member has it for as long as it is listed. */
    private final Map<NodeIdentity, Long> outdated = new HashMap<>(2);

    private SharedEntry latest;
    private boolean wasAbandoned;

    Copies(SharedEntry first) {
        latest = first;
    }

    SharedEntry latest() {
        return latest;
    }

    /** {@return who has the latest write; not to be changed} */
    Set<NodeIdentity> holders() {
        return holders;
    }

    boolean isOutdatedAt(NodeIdentity member) {
        return outdated.containsKey(member);
    }

    void put(NodeIdentity member, SharedEntry entry) {
        drop(member);
        if (entry.isLaterThan(latest)) {
            holders.forEach(holder -> outdated.put(holder, latest.visibleUntilMillis()));
            holders.clear();
            latest = entry;
        }
        if (entry.equals(latest)) {
            holders.add(member);
            wasAbandoned = false;
        } else {
            outdated.put(member, entry.visibleUntilMillis());
        }
    }

    void drop(NodeIdentity member) {
        holders.remove(member);
        outdated.remove(member);
    }

    /** {@return whether a live member has to have the latest write: for its value, or lest an earlier one hold again} */
    boolean isNeeded(long nowMillis) {
        return latest.isVisible(nowMillis)
                || nowMillis - latest.writtenAtMillis() <= REMOVAL_MILLIS
                || hidesAValue(nowMillis);
    }

    private boolean hidesAValue(long nowMillis) {
        return outdated.values().stream().anyMatch(untilMillis -> nowMillis < untilMillis);
    }

    /** {@return whether the entry can be forgotten: nobody has had the latest write since the sweep before} */
    boolean sweep() {
        boolean isOver = wasAbandoned;
        wasAbandoned = holders.isEmpty();
        return isOver;
    }
}
