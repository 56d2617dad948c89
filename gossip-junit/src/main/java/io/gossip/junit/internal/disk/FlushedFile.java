/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.disk;

import java.nio.ByteBuffer;

/** The bytes of a file that have reached the medium. It follows later flushes, and equals any other view of the same file. */
public final class FlushedFile {
    private final Inode inode;

    FlushedFile(Inode inode) {
        this.inode = inode;
    }

    public long size() {
        return inode.present().content().storedSize();
    }

    /** {@return a part of the file, with zeros beyond its end} */
    public ByteBuffer read(long position, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        inode.present().content().readStored(bytes, position);
        return bytes.clear();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FlushedFile file && file.inode.equals(inode);
    }

    @Override
    public int hashCode() {
        return inode.hashCode();
    }
}
