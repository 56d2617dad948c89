/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/**
 * What the node states of one cluster state share; one that belongs to none has all of it to itself.
 *
 * @param numbers where their heartbeats and versions stand
 * @param size how much they hold together
 * @param expiry where their tombstones wait to be collected
 * @param instances where to look for instances that others keep already
 */
record SharedTables(NodeStateColumns numbers, StateSizeCounter size, ExpiryQueue expiry, SharedInstances instances) {
    private static final int OWN_PLACES = 2;

    static SharedTables with(SharedInstances instances) {
        return new SharedTables(new NodeStateColumns(), new StateSizeCounter(), new ExpiryQueue(), instances);
    }

    static SharedTables ofOne() {
        return with(new SharedInstances(OWN_PLACES));
    }

    /** What a node state takes along that goes: its numbers, at row 0, and nothing that it shares with those who stay. */
    SharedTables left(int row) {
        return new SharedTables(numbers.only(row), new StateSizeCounter(), new ExpiryQueue(), instances);
    }
}
