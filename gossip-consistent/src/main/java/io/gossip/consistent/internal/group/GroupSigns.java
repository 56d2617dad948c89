/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member without a group has found out about the existence of one.
 *
 * @param isAnnounced whether a member that may still be running has announced a group
 * @param hasFixedPort whether others can know this member's address before they hear from it
 * @param searchMillis the running time since the search began
 * @param awaitsTurn whether a member on a lower port of local discovery still has its turn
 * @param seeds the seed nodes, or null until they have been checked
 */
public record GroupSigns(
        boolean isAnnounced,
        boolean hasFixedPort,
        long searchMillis,
        boolean awaitsTurn,
        @Nullable Seeds seeds) {
    /**
     * The result of a check of the seed nodes.
     *
     * @param unresolved the names that do not resolve
     * @param silent the addresses without a live member, at which one may be running
     * @param live the live data members at the other addresses
     * @param listedMillis the longest time for which one of these has been both live and listed
     * @param hasOldNeighbor whether one of these runs on this host, and running members have had time to find it
     */
    public record Seeds(
            List<String> unresolved, List<String> silent, List<String> live, long listedMillis, boolean hasOldNeighbor) {}
}
