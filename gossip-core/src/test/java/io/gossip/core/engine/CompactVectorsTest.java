/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.internal.wire.Undecodable;
import io.gossip.core.wire.DecodeError;
import io.gossip.core.wire.Malformed;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Test vectors of protocol V2, computed from docs/internals/protocol.md without this code. Member n2 initiates, and n1
 * responds.
 */
class CompactVectorsTest {
    private static final String WHOLE =
            "53b00200 00 01 02006e320100000000000000047f0000010200 ffff03 00 00 040074657374";
    private static final String BRIEF = "53b00200 01 00 01 00 02 9a82aa8f 71f90267 02000100 040074657374";
    private static final String NEWS = "53b00201 01 00 01 40 02 46300498 01 0300 00";
    private static final String BEHIND = "53b00200 01 00 01 00 02 9a82aa8f 11640585 02000100 040074657374";
    private static final String NUMBERS =
            "53b00201 02 01 02006e310100000000000000047f0000010100 030001 01 80 02 11640585 030001 8180040000 00";
    private static final String FAR = "53b00200 01 00 01 00 02 9d56545a 71f90267 02000100 040074657374";
    private static final String NAMES =
            "53b00201 02 02 02006e310100000000000000047f0000010100 030001 02006e320100000000000000047f0000010200 ffff030000 01 c0 00";

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final VirtualCluster.Node node = cluster.start("n1", 1, 1, Map.of("k", "v"), b -> b, 2);
    private final NodeIdentity peer = cluster.scriptedPeer(2).identity("n2", 1);
    private final MessageCodec codec = new MessageCodec(1 << 20, new IdentityTable());

    static List<byte[]> all() {
        return List.of(WHOLE, BRIEF, NEWS, BEHIND, NUMBERS, FAR, NAMES).stream()
                .map(CompactVectorsTest::bytes)
                .toList();
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private byte[] answerTo(String question) {
        node.handle(new Input.Received(bytes(WHOLE), peer.gossipAddress()));
        node.effects.clear();
        node.handle(new Input.Received(bytes(question), peer.gossipAddress()));
        return node.sent().get(0).datagram();
    }

    private long heartbeatOfPeer() {
        return node.with(access -> access.node(peer)).orElseThrow().heartbeat();
    }

    @Test
    void respondsWithHeartbeatsWhenOnlyTheyDiffer() {
        assertThat(answerTo(BRIEF)).isEqualTo(bytes(NEWS));
        assertThat(heartbeatOfPeer()).isEqualTo(65_537);
    }

    @Test
    void answersWithNumbersWhereAVersionDiffersAndStillTakesTheHeartbeats() {
        assertThat(answerTo(BEHIND)).isEqualTo(bytes(NUMBERS));
    }

    @Test
    void takesNoHeartbeatOfWhichOnlyTheLowBitsAreRight() {
        assertThat(answerTo(FAR)).isEqualTo(bytes(NAMES));
        assertThat(heartbeatOfPeer()).isEqualTo(65_535);
    }

    @Test
    void roundTripsVectorsAndRejectsTruncatedOnes() {
        for (byte[] vector : all()) {
            assertThat(codec.encode((Envelope) codec.decode(vector))).isEqualTo(vector);
            for (int length = 0; length < vector.length; length++) {
                assertThat(codec.decode(Arrays.copyOf(vector, length))).isInstanceOf(Undecodable.class);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "03 00, kind of digest",
        "00 ffffffffffffffffff02, more than 64 bits",
        "01 00 01 df, at most 30 bits",
        "01 00 02 c0 c0, beyond the last hash position",
        "01 00 01 e1 02, beyond the last hash position",
        "01 00 02 c2 c1, begins before",
        "01 00 02 e1 01 e1 00, begins before",
        "01 00 01 00 41, at most 64 members",
        "01 00 01 40 02 00000000 04, beyond its 2"
    })
    void rejectsInvalidDigest(String digest, String reason) {
        assertThat(codec.decode(bytes("53b00200" + digest + "0000")))
                .isInstanceOfSatisfying(Undecodable.class, undecodable -> {
                    Malformed malformed = undecodable.defect();
                    assertThat(malformed.error()).isEqualTo(DecodeError.BAD_DIGEST);
                    assertThat(malformed.reason()).contains(reason);
                });
    }
}
