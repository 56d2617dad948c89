/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A 128-bit digest of a set: the sum of the truncated SHA-256 hashes of its elements. A sum does not depend on how a
 * member has split the set into chunks, and the sums of unchanged chunks can be reused. It detects changes, and
 * authenticates nothing.
 *
 * <p>Members of different releases compare these digests, so keep the function and its inputs as they are.
 */
public record DataDigest(long high, long low) {
    public static final DataDigest EMPTY = new DataDigest(0, 0);

    /** Returns the digest of one element with the given fields. */
    public static DataDigest of(String... fields) {
        MessageDigest sha = sha256();
        for (String field : fields) {
            byte[] bytes = field.getBytes(StandardCharsets.UTF_8);
            sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
            sha.update(bytes);
        }
        return finish(sha);
    }

    /** Returns the digest of an element whose one field is the given UTF-8 text. */
    public static DataDigest ofText(SharedResponseChunks text) {
        MessageDigest sha = sha256();
        sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) text.length()));
        byte[] bytes = new byte[(int) Math.min(text.length(), ChunkedBodyBuilder.CHUNK_BYTES)];
        for (Buffer chunk : text.buffers()) {
            chunk.getBytes(0, chunk.length(), bytes);
            sha.update(bytes, 0, chunk.length());
        }
        return finish(sha);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this Java runtime lacks SHA-256", impossible);
        }
    }

    private static DataDigest finish(MessageDigest sha) {
        ByteBuffer hash = ByteBuffer.wrap(sha.digest());
        return new DataDigest(hash.getLong(), hash.getLong());
    }

    /** Returns the digest of the union of two disjoint sets. */
    public DataDigest plus(DataDigest other) {
        return new DataDigest(high + other.high, low + other.low);
    }

    /** Returns the digest of this set without a subset. */
    public DataDigest minus(DataDigest subset) {
        return new DataDigest(high - subset.high, low - subset.low);
    }

    /** Returns a weak tag, which cannot be mistaken for a position in the event stream. */
    public EntityTag tag() {
        return new EntityTag(
                "W/\"data-" + HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low) + "\"");
    }
}
