/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

/**
 * How a group is kept.
 *
 * @param expectedMembers how many members the first start has
 * @param mayFound whether this member may be among the founders
 * @param voters how many members vote, odd
 * @param sessionMillis the length of a lease: the silence after which the leader frees a member's locks
 * @param snapshotEntries how many entries of the log there are between two snapshots
 */
public record GroupSettings(
        int expectedMembers, boolean mayFound, int voters, long sessionMillis, int snapshotEntries) {}
