/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Optional;

/** The operator's access to the storage of consistent data. A node that has joined the Raft group has it. Thread-safe. */
public interface StorageAdmin {
    static Optional<StorageAdmin> of(GossipNode node) {
        return Ports.group(node).map(GroupPort::storage);
    }

    /** {@return the facts of at most two seconds ago, and no older than the last status of the group} It does not involve the node's event loop. */
    Durability latest();

    /** Writes a backup into this member's directory, and returns its path. */
    Future<Path> backup();

    /**
     * Begins a download, which the caller must {@linkplain BackupDownload#end end}.
     *
     * @param allowStale whether to export this member's state without asking the group
     * @return fails with {@link BackupDownload.RefusedException}, or with another {@link IllegalStateException} without a quorum
     */
    Future<BackupDownload> download(boolean allowStale);

    /** {@return the wall-clock time of the last linearizable backup that this process has written or sent, or 0} */
    long lastBackupMillis();

    /** Starts a new group from a file in this member's directory. Any other name fails with {@link IllegalArgumentException}. */
    Future<BackupOrigin> restore(String name);
}
