/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Optional;

/** The operator's access to the storage of consistent data. It is attached to a node that has joined the Raft group. Thread-safe. */
public interface StorageAdmin {
    static Optional<StorageAdmin> of(GossipNode node) {
        return NodeInternals.of(node).extension(StorageAdmin.class);
    }

    /** {@return the facts of at most two seconds ago} It does not involve the node's event loop. */
    Durability latest();

    /** Writes a backup into this member's directory, and returns its path. */
    Future<Path> backup();

    /** Starts a new group from a file in this member's directory. Any other name fails with {@link IllegalArgumentException}. */
    Future<Void> restore(String name);
}
