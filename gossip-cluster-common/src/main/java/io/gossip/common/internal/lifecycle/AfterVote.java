/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.lifecycle;

import io.vertx.core.Future;

/**
 * The part of a departure that follows the wait with the Raft vote. The cluster manager attaches it to its node. A replica that
 * nobody has relieved runs until this part has ended, so that a late heir of the maps gets the consistent data too.
 */
public interface AfterVote {
    /**
     * Runs on the context of the node.
     *
     * @param waitedMillis the part of {@link Patience#TIMEOUT_MILLIS} that the vote has used
     */
    Future<Void> run(long waitedMillis);
}
