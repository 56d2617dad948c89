/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.vertx.core.Future;

/** The source of the meter for the size of consistent data. It is attached to a node that has joined the Raft group. */
@FunctionalInterface
public interface ConsistentBytes {
    /** {@return the size of the maps and counters in this member's own copy of the state, or 0 if it has none} */
    Future<Long> read();
}
