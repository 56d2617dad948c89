/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import java.util.List;

/** The members on the bus that are worth waiting for. Unlike the {@link Roster}, it omits silent ones. An extension of the node. */
@FunctionalInterface
public interface Reachable {
    /** {@return the Vert.x node ids, including that of this member} Any thread may call this method. */
    List<String> nodeIds();
}
