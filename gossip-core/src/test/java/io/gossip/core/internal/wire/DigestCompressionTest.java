/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossip.core.internal.encoding.GossipWireFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that a digest is compressed for speed if it is short and fits that way, and otherwise for size. */
class DigestCompressionTest {
    private static final int LIMIT = 60_000;

    private final byte[] target = new byte[LIMIT + BlockStreamWriter.SLACK_BYTES];

    @Test
    void compressesShortDigestForSpeed() {
        byte[] content = entries(200);
        assertThat(digest(content, LIMIT)).isGreaterThan(compressedForSize(content));
    }

    @Test
    void compressesForSizeIfTheFastResultDoesNotFit() {
        byte[] content = entries(200);
        int shortest = digest(content, digest(content, LIMIT) - 1);
        assertThat(shortest).isCloseTo(compressedForSize(content), withinPercentage(3));
        assertThat(digest(content, shortest)).isEqualTo(shortest);
        assertThat(digest(content, shortest - 1)).isEqualTo(BlockStreamWriter.DOES_NOT_FIT);
    }

    @Test
    void compressesLongDigestForSize() {
        byte[] content = entries(500);
        assertThat(content.length).isGreaterThan(GossipWireFormat.BLOCK_BYTES);
        assertThat(digest(content, LIMIT)).isCloseTo(compressedForSize(content), withinPercentage(3));
    }

    private int digest(byte[] content, int limit) {
        return BlockStreamWriter.writeDigest(content, content.length, target, 0, limit);
    }

    private int compressedForSize(byte[] content) {
        return BlockStreamWriter.write(content, content.length, target, 0, LIMIT);
    }

    /** Returns digest entries with random node ids, for which the two compression levels differ. */
    private static byte[] entries(int members) {
        Random random = new Random(3);
        ByteBuffer content = ByteBuffer.allocate(members * 64);
        for (int i = 0; i < members; i++) {
            String name = "orders-%05x-%05x".formatted(random.nextInt(1 << 20), random.nextInt(1 << 20));
            content.putShort((short) name.length());
            for (int at = 0; at < name.length(); at++) {
                content.put((byte) name.charAt(at));
            }
            content.putLong(1_760_000_000_000L + random.nextInt(86_400_000))
                    .put((byte) 4)
                    .putInt(random.nextInt());
            content.putShort((short) 7280)
                    .putLong(9_000 + random.nextInt(2_000))
                    .putLong(0)
                    .putLong(random.nextInt(9));
        }
        return Arrays.copyOf(content.array(), content.position());
    }
}
