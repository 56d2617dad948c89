/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import org.jspecify.annotations.Nullable;

/** The encoding of a block's payload, which the block's type byte names. */
public enum Compression {
    /** Every implementation reads it. */
    NONE(2),

    /** The compression of chitchat. */
    ZSTD(1),

    /** An extension, for members that announce it. Its type leaves the next numbers to chitchat. */
    DEFLATE(0x80);

    private static final Compression[] ALL = values();

    private final int blockType;

    Compression(int blockType) {
        this.blockType = blockType;
    }

    public int blockType() {
        return blockType;
    }

    /** {@return the compression of a block type, or null if there is no such type} */
    public static @Nullable Compression ofBlockType(int type) {
        for (Compression compression : ALL) {
            if (compression.blockType == type) return compression;
        }
        return null;
    }
}
