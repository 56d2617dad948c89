/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import io.gossip.transport.internal.environment.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** A new file under a temporary name. Closing it deletes it unless it was kept, so that it does not fill a full disk. Blocking. */
final class Draft implements Closeable {
    final BatchFile file;

    private final Disk disk;
    private final Path path;
    private boolean isKept;
    private boolean isHandedOver;

    Draft(Disk disk, Path path) throws IOException {
        this.disk = disk;
        this.path = path;
        this.file = new BatchFile(disk, path, Disk.Mode.CREATE);
    }

    /** Makes the temporary name durable, and leaves the file there if anything fails later. */
    void keep() throws IOException {
        forceDirectory();
        isKept = true;
    }

    /** Gives the file its final name durably. The caller must close the result. */
    BatchFile renameTo(Path target) throws IOException {
        disk.rename(path, target);
        forceDirectory();
        isHandedOver = true;
        return file;
    }

    private void forceDirectory() throws IOException {
        disk.forceDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
    }

    @Override
    public void close() throws IOException {
        if (!isHandedOver) {
            file.close();
            if (!isKept) {
                disk.delete(path);
            }
        }
    }
}
