/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The evidence of an existing group that a member without one has found.
 *
 * @param isDeclared whether {@code existing-group} says that there is one
 * @param announcers the addresses of the members that have announced a group, and may still be running
 * @param outOfReach the addresses of the members that can vote and may be running, but are not live
 * @param hasFixedPort whether others can know this member's address before they hear from it
 * @param isOnLoopback whether only this machine can reach this member
 * @param lowerPorts the number of live members on lower ports of local discovery
 * @param pending the addresses of the members whose keys, which may name a group, have not arrived
 * @param seeds the seed nodes, or null until they have been checked
 */
public record GroupSigns(
        boolean isDeclared,
        List<String> announcers,
        List<String> outOfReach,
        boolean hasFixedPort,
        boolean isOnLoopback,
        int lowerPorts,
        List<String> pending,
        @Nullable Seeds seeds) {
    /**
     * The result of a check of the seed nodes.
     *
     * @param unresolved the names that do not resolve
     * @param silent the addresses that do not answer, and at which a member may be running
     * @param live the live data members at the other addresses
     * @param hasOldNeighbor whether one of these runs on this host, and running members have had time to find it
     */
    public record Seeds(List<String> unresolved, List<String> silent, List<String> live, boolean hasOldNeighbor) {}
}
