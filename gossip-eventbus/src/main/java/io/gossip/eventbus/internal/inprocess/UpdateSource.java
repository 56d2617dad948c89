/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.Registration;
import io.vertx.core.Handler;

/** The updates behind the snapshots of a {@link io.gossip.eventbus.ClusterView}. Each view implements this. */
public interface UpdateSource {
    /** Returns the update with the view's current snapshot. */
    SnapshotUpdate currentUpdate();

    /** Adds a handler of each later update that the view applies, including those without a new snapshot. */
    Registration onEachUpdate(Handler<SnapshotUpdate> handler);
}
