/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.common.internal.status.BackupOrigin;
import io.gossip.common.internal.status.Durability;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.consistent.internal.node.Backups;
import io.gossip.consistent.internal.node.DurabilityMonitor;
import io.vertx.core.Future;
import java.nio.file.Path;

/** Carries an operator's requests to the node's event loop. Thread-safe. */
record RaftStorageAdmin(DurabilityMonitor monitor, Backups backups, BoundedOperationDispatcher operations)
        implements StorageAdmin {
    @Override
    public Durability latest() {
        return monitor.latest();
    }

    @Override
    public Future<Path> backup() {
        return operations.run(backups::write);
    }

    @Override
    public Future<BackupDownload> download(boolean allowStale) {
        return operations.run(() -> backups.download(allowStale));
    }

    @Override
    public long lastBackupMillis() {
        return backups.lastMillis();
    }

    @Override
    public Future<BackupOrigin> restore(String name) {
        return operations.run(() -> backups.restoreOwn(name));
    }
}
