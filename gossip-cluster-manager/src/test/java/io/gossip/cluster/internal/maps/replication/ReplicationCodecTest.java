/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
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

class ReplicationCodecTest {
    private static final VersionedMapEntry VALUE =
            new VersionedMapEntry(new QualifiedMapKey("m", "sé"), new byte[] {1, 2}, 3, 4, 1_005, 6, 7);

    static Stream<ReplicationMessage> messages() {
        long[] hashes = new long[LocalMapEntryStore.BUCKETS];
        hashes[LocalMapEntryStore.BUCKETS - 1] = -9;
        BitSet buckets = BitSet.valueOf(new long[] {5, 1});
        return Stream.of(
                new ReplicationMessage.Hello(true, 1 << 20, Map.of(1L, 2L)),
                new ReplicationMessage.Heartbeat(true, 17, 3),
                new ReplicationMessage.Writes(
                        List.of(VALUE, new VersionedMapEntry(new QualifiedMapKey("", ""), null, 1, -1, 0, 2, 3))),
                new ReplicationMessage.Repairs(List.of(new VersionedMapEntry(
                        new QualifiedMapKey("m", "😀"), new byte[0], 1, 0, VersionedMapEntry.NEVER, 2, 3))),
                new ReplicationMessage.Repairs(Stream.of("a", "a", "b", "a", "cc", "", "a")
                        .map(name -> new VersionedMapEntry(new QualifiedMapKey(name, name), null, 1, -1, 0, 2, 3))
                        .toList()),
                new ReplicationMessage.Ack(2, true),
                new ReplicationMessage.Ask(true, 2),
                new ReplicationMessage.Answer(900, Map.of(-1L, 2L)),
                new ReplicationMessage.Missed(-5),
                new ReplicationMessage.Stranded(true, 258),
                new ReplicationMessage.SyncRequest(hashes),
                new ReplicationMessage.SyncPlan(buckets, Map.of(-1L, 2L, 3L, 4L)),
                new ReplicationMessage.Fetch(buckets, new long[] {-4, 8}),
                new ReplicationMessage.FetchDone(new long[] {8}),
                new ReplicationMessage.Synced(),
                new ReplicationMessage.Floors(new long[] {-4, 8}),
                new ReplicationMessage.InSync(),
                new ReplicationMessage.Handover(),
                new ReplicationMessage.HandedOver());
    }

    private static byte[] bytes(ReplicationMessage message) {
        ByteBuffer encoded = ReplicationCodec.encode(message, 1_000);
        byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        return bytes;
    }

    @ParameterizedTest
    @MethodSource("messages")
    void readsWhatItWrote(ReplicationMessage message) {
        ReplicationMessage read = ReplicationCodec.decode(ByteBuffer.wrap(bytes(message)), 1_000);

        assertThat(read).hasSameClassAs(message).usingRecursiveComparison().isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("messages")
    void rejectsTruncatedAndExtendedMessages(ReplicationMessage message) {
        byte[] whole = bytes(message);
        for (int length = 0; length <= whole.length + 1; length++) {
            ByteBuffer damaged = ByteBuffer.wrap(Arrays.copyOf(whole, length));
            if (length != whole.length) {
                assertThatIllegalArgumentException().isThrownBy(() -> ReplicationCodec.decode(damaged, 0));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("messages")
    void damagedBytesAreReadOrRejectedWithoutAnyOtherFailure(ReplicationMessage message) {
        SplittableRandom random = new SplittableRandom(1);
        int rejected = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = bytes(message);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                ReplicationCodec.decode(ByteBuffer.wrap(damaged), 0);
            } catch (IllegalArgumentException expected) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    /** Members of different releases must agree on all of this. */
    @Test
    void theFormatAndTheHashesOfProtocolVersion1AreFrozen() {
        assertThat(HexFormat.of().formatHex(bytes(new ReplicationMessage.Writes(List.of(VALUE)))))
                .isEqualTo("03" + "00000001" + "000000016d" + "0000000373c3a9" + "000000020102" + "0000000000000003"
                        + "00000004" + "0000000000000005" + "0000000000000006" + "0000000000000007");
        assertThat(HexFormat.of().formatHex(bytes(new ReplicationMessage.Floors(new long[] {1, 2}))))
                .isEqualTo("0e" + "00000002" + "0000000000000001" + "0000000000000002");
        assertThat(HexFormat.of().formatHex(bytes(new ReplicationMessage.Ask(true, 2))))
                .isEqualTo("0f01" + "00000002");
        assertThat(HexFormat.of().formatHex(bytes(new ReplicationMessage.Answer(900, Map.of(1L, 2L)))))
                .isEqualTo("10" + "00000384" + "00000002" + "0000000000000001" + "0000000000000002");
        assertThat(HexFormat.of().formatHex(bytes(new ReplicationMessage.Missed(1))))
                .isEqualTo("11" + "0000000000000001");
        assertThat(HexFormat.of().formatHex(bytes(new ReplicationMessage.Stranded(true, 258))))
                .isEqualTo("120100000102");
        assertThat(VALUE.key().bucket()).isEqualTo(1957);
        assertThat(VALUE.fingerprint()).isEqualTo(0x1fa870696fac19caL);
    }
}
