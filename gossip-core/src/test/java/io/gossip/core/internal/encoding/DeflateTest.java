/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeflateTest {
    private static final byte[] TEXT = "node-1 node-2 node-3 node-4 ".repeat(50).getBytes(StandardCharsets.UTF_8);

    private final byte[] content = new byte[7 + GossipWireFormat.MAX_BLOCK_BYTES];

    private static byte[] compress(byte[] source) {
        byte[] target = new byte[source.length];
        return Arrays.copyOf(target, Deflate.compress(source, 0, source.length, target, 0));
    }

    private int decompress(byte[] payload) {
        return Deflate.decompress(payload, 0, payload.length, content, 7);
    }

    @Test
    void contentThatDoesNotShrinkLeavesNothingBehindForTheNextBlock() {
        byte[] noise = new byte[GossipWireFormat.BLOCK_BYTES];
        new Random(1).nextBytes(noise);

        assertThat(compress(noise)).hasSameSizeAs(noise);
        assertThat(Arrays.copyOfRange(content, 7, 7 + decompress(compress(TEXT))))
                .isEqualTo(TEXT);
    }

    @Test
    void aBlockExpandsToAtMostTheLimit() {
        assertThat(decompress(compress(new byte[65_535]))).isEqualTo(65_535);
        assertThat(decompress(compress(new byte[65_536]))).isNegative();
    }

    @Test
    void rejectsTruncatedStreamsAndTrailingBytes() {
        byte[] payload = compress(TEXT);
        for (int length = 0; length <= payload.length + 3; length++) {
            assertThat(decompress(Arrays.copyOf(payload, length)))
                    .isEqualTo(length == payload.length ? TEXT.length : -1);
        }
    }

    @Test
    void aDamagedStreamNeverThrowsAndDoesNotAffectTheNext() {
        Random random = new Random(1);
        byte[] payload = compress(TEXT);
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = payload.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            assertThat(decompress(damaged)).isBetween(-1, GossipWireFormat.MAX_BLOCK_BYTES);
            assertThat(decompress(payload)).isEqualTo(TEXT.length);
        }
    }
}
