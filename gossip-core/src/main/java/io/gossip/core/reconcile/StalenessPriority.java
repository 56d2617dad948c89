/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.NodeState;

/**
 * The priority of a member in a delta. The natural order puts the highest priority first.
 *
 * @param isUnknown whether the member is sent from version 0, because the peer does not know it or must reset it
 * @param maxVersion the local max version, unsigned; ranks unknown members
 * @param missing the number of entries that the peer lacks; ranks known members, and is 0 for unknown ones
 */
record StalenessPriority(boolean isUnknown, long maxVersion, int missing) implements Comparable<StalenessPriority> {
    static StalenessPriority of(NodeState node, long fromVersion) {
        // Counting walks over all missing entries. Skip it for an unknown member, which may be large and is ranked by
        // version.
        return fromVersion == 0
                ? new StalenessPriority(true, node.maxVersion(), 0)
                : new StalenessPriority(false, node.maxVersion(), node.countNewerThan(fromVersion));
    }

    @Override
    public int compareTo(StalenessPriority other) {
        if (isUnknown != other.isUnknown) {
            return isUnknown ? -1 : 1;
        }
        return isUnknown
                ? Long.compareUnsigned(maxVersion, other.maxVersion) // small states spread fastest
                : Integer.compare(other.missing, missing);
    }
}
