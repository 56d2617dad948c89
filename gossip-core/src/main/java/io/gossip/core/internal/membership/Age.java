/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

/** The fact that a member has not been live since a local time, and that its heartbeat, unsigned, has not passed a value. */
record Age(long heartbeat, long sinceNanos) {
    boolean holdsFor(long seenHeartbeat) {
        return Long.compareUnsigned(seenHeartbeat, heartbeat) <= 0;
    }
}
