/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import static io.gossip.core.internal.encoding.Zstd.BLOCK_BOUND;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the codec with the reference implementation, which is also what Rust members use. */
class ZstdFramesTest {
    private final long seed = Long.getLong("gossip.randomSeed", 1);
    private final Random random = new Random(seed);
    private final ZstdFrames java = new ZstdFrames();
    private final byte[] content = new byte[GossipWireFormat.MAX_BLOCK_BYTES];

    /** Returns up to one block of text, zeros and random bytes. Half of the results are short. */
    private byte[] block() {
        int length = 1 + random.nextInt(random.nextBoolean() ? 300 : GossipWireFormat.BLOCK_BYTES);
        int kinds = 1 + random.nextInt(3);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        while (out.size() < length) {
            byte[] piece = new byte[random.nextInt(200)];
            int kind = (length + random.nextInt(kinds)) % 3;
            if (kind == 0) {
                random.nextBytes(piece);
            }
            out.writeBytes(kind == 1 ? ("node-" + random.nextInt(999)).getBytes(StandardCharsets.UTF_8) : piece);
        }
        return Arrays.copyOf(out.toByteArray(), length);
    }

    private int decompress(byte[] payload) {
        return java.decompress(payload, 0, payload.length, content, 0);
    }

    @Test
    void eachImplementationReadsWhatTheOtherWrites() {
        assertThat(BLOCK_BOUND).isEqualTo(Zstd.compressBound(GossipWireFormat.BLOCK_BYTES));
        byte[] target = new byte[3 + BLOCK_BOUND];
        for (int i = 0; i < 500; i++) {
            byte[] block = block();
            byte[] ours = Arrays.copyOfRange(target, 3, 3 + java.compress(block, 0, block.length, target, 3));
            assertThat(Zstd.decompress(ours, block.length)).as("seed %d", seed).isEqualTo(block);

            try (ZstdCompressCtx context = new ZstdCompressCtx()) {
                context.setLevel(random.nextInt(-1, 6))
                        .setChecksum(random.nextBoolean())
                        .setContentSize(random.nextBoolean());
                assertThat(Arrays.copyOf(content, decompress(context.compress(block))))
                        .as("seed %d", seed)
                        .isEqualTo(block);
            }
        }
    }

    @Test
    void joinsFramesAndSkipsSkippableOnes() {
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        payload.writeBytes(Zstd.compress(new byte[] {1, 2}));
        payload.writeBytes(HexFormat.of().parseHex("5a2a4d1802000000ffff"));
        payload.writeBytes(Zstd.compress(new byte[] {3}));

        assertThat(Arrays.copyOf(content, decompress(payload.toByteArray()))).containsExactly(1, 2, 3);
    }

    @Test
    void rejectsTruncatedAndOversizedFrames() {
        assertThat(decompress(Zstd.compress(new byte[content.length]))).isEqualTo(content.length);
        assertThat(decompress(Zstd.compress(new byte[content.length + 1]))).isEqualTo(-1);
        byte[] frame = Zstd.compress(block());
        for (int length = 1; length < frame.length; length++) {
            assertThat(java.decompress(frame, 0, length, content, 0)).isEqualTo(-1);
        }
    }

    private static boolean isReadByReference(byte[] frame, byte[] content) {
        try {
            return Zstd.decompress(content, frame) >= 0;
        } catch (ZstdException rejected) {
            return false;
        }
    }

    @Test
    void damagedFramesNeverThrowAndAgreeWhereBothAcceptThem() {
        byte[] reference = new byte[content.length];
        int accepted = 0;
        for (int i = 0; i < Integer.getInteger("gossip.zstd.frames", 200); i++) {
            byte[] frame = Zstd.compress(block());
            for (int j = 0; j < 50; j++) {
                byte[] damaged = frame.clone();
                damaged[random.nextInt(Math.min(frame.length, random.nextBoolean() ? 40 : frame.length))] =
                        (byte) random.nextInt();
                int length = decompress(damaged);
                if (length >= 0 && isReadByReference(damaged, reference)) {
                    accepted++;
                    assertThat(Arrays.equals(content, 0, length, reference, 0, length))
                            .as("seed %d", seed)
                            .isTrue();
                }
            }
        }
        assertThat(accepted).isPositive();
    }
}
