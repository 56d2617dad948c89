/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.cluster.internal.store.Entry;
import io.gossip.cluster.internal.store.EntryStore;
import io.gossip.cluster.internal.store.MapKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessageCodecTest {
    private static final Entry VALUE = new Entry(new MapKey("m", "sé"), new byte[] {1, 2}, 3, 4, 1_005, 6, 7);

    static Stream<Message> messages() {
        long[] hashes = new long[EntryStore.BUCKETS];
        hashes[EntryStore.BUCKETS - 1] = -9;
        BitSet buckets = BitSet.valueOf(new long[] {5, 1});
        return Stream.of(
                new Message.Hello(true, 1 << 20, Map.of(1L, 2L)),
                new Message.Heartbeat(true, 17, 3),
                new Message.Writes(List.of(VALUE, new Entry(new MapKey("", ""), null, 1, -1, 0, 2, 3))),
                new Message.Repairs(List.of(new Entry(new MapKey("m", "😀"), new byte[0], 1, 0, Entry.NEVER, 2, 3))),
                new Message.Ack(2, true),
                new Message.SyncRequest(hashes),
                new Message.SyncPlan(buckets, Map.of(-1L, 2L, 3L, 4L)),
                new Message.Fetch(buckets, new long[] {-4, 8}),
                new Message.FetchDone(new long[] {8}),
                new Message.Synced(),
                new Message.InSync(),
                new Message.Handover(),
                new Message.HandedOver());
    }

    private static byte[] bytes(Message message) {
        ByteBuffer encoded = MessageCodec.encode(message, 1_000);
        byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        return bytes;
    }

    @ParameterizedTest
    @MethodSource("messages")
    void readsWhatItWrote(Message message) {
        Message read = MessageCodec.decode(ByteBuffer.wrap(bytes(message)), 1_000);

        assertThat(read).hasSameClassAs(message).usingRecursiveComparison().isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("messages")
    void rejectsTruncatedAndExtendedMessages(Message message) {
        byte[] whole = bytes(message);
        for (int length = 0; length <= whole.length + 1; length++) {
            ByteBuffer damaged = ByteBuffer.wrap(Arrays.copyOf(whole, length));
            if (length != whole.length) {
                assertThatIllegalArgumentException().isThrownBy(() -> MessageCodec.decode(damaged, 0));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("messages")
    void damagedBytesAreReadOrRejectedWithoutAnyOtherFailure(Message message) {
        SplittableRandom random = new SplittableRandom(1);
        int rejected = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = bytes(message);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                MessageCodec.decode(ByteBuffer.wrap(damaged), 0);
            } catch (IllegalArgumentException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    /** Members of different releases must agree on all of this. */
    @Test
    void theFormatAndTheHashesOfProtocolVersion1AreFrozen() {
        assertThat(HexFormat.of().formatHex(bytes(new Message.Writes(List.of(VALUE)))))
                .isEqualTo("03" + "00000001" + "000000016d" + "0000000373c3a9" + "000000020102" + "0000000000000003"
                        + "00000004" + "0000000000000005" + "0000000000000006" + "0000000000000007");
        assertThat(VALUE.key().bucket()).isEqualTo(1957);
        assertThat(VALUE.fingerprint()).isEqualTo(0x1fa870696fac19caL);
    }
}
