/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import org.jspecify.annotations.Nullable;

/**
 * The way to a member.
 *
 * @param member the destination
 * @param relay the member that forwards messages in both directions; null for the direct connection
 */
record Route(String member, @Nullable String relay) {
    static Route direct(String member) {
        return new Route(member, null);
    }
}
