/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Test vectors of receipts, computed from docs/internals/protocol.md without this code. Member n1 is the engine, and n2
 * is scripted.
 */
class ReceiptVectorsTest {
    private static final String N1 = "02006e31 0100000000000000 047f0000010100";
    private static final String N2 = "02006e32 0100000000000000 047f0000010200";
    private static final String KEY = "01 01006b 010076";

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final VirtualCluster.Node node =
            cluster.start("n1", 1, 1, Map.of(), b -> b.pushPause(Duration.ofMillis(20)), 2);
    private final VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(node, 2, "n2");

    @BeforeEach
    void announceReceiptsForPeer() {
        KeyMutation can = new KeyMutation(ReservedKeys.CAN, "receipts", 1, EntryStatus.SET);
        peer.ack(node, new NodeDelta(peer.identity("n2", 1), 0, 0, List.of(can), 1));
    }

    /** A version below 256, as {@code u64}. */
    private static String version(int version) {
        return "%02x00000000000000".formatted(version);
    }

    /** An ACK of version 0 with one plain block. */
    private static byte[] ack(String operations) {
        String content = operations.replace(" ", "");
        return HexFormat.of().parseHex("53b00002" + "02%02x00".formatted(content.length() / 2) + content + "00");
    }

    private static String deltaOf(String identity, int fromVersion) {
        return "00" + identity + version(0) + version(fromVersion);
    }

    private static String knows(String identity, int version) {
        return deltaOf(identity, version) + "02" + version(version);
    }

    private static String write(int version) {
        return KEY + version(version) + "00";
    }

    private List<byte[]> receipts() {
        return node.sent().stream()
                .filter(send -> send.purpose() == Effect.Purpose.RECEIPT)
                .map(Effect.Send::datagram)
                .toList();
    }

    private void writeAndAwaitVersion(int version) {
        for (int i = version; i > 0; i--) {
            String value = i == 1 ? "v" : "former " + i;
            node.with(access -> access.set("k", value));
        }
        node.handle(new Input.KnowledgeAwaited(7, version, Set.of(), 1_000_000_000));
    }

    @Test
    void asksWithTheWriteAndTakesTheReceipt() {
        writeAndAwaitVersion(1);
        assertThat(receipts()).containsExactly(ack(knows(N2, 1) + deltaOf(N1, 0) + write(1)));

        peer.raw(node, ack(knows(N1, 1)));

        assertThat(node.effects).contains(new Effect.KnowledgeSettled(7, Set.of()));
    }

    @Test
    void respondsToRequestWithReceipt() {
        peer.raw(node, ack(knows(N1, 0) + deltaOf(N2, 1) + write(2)));

        assertThat(receipts()).containsExactly(ack(knows(N2, 2)));
    }

    @Test
    void sendsWholeStateAfterReceiptForVersionZero() {
        writeAndAwaitVersion(9);

        peer.raw(node, ack(knows(N1, 0)));

        assertThat(receipts()).hasSize(2).last().isEqualTo(ack(knows(N2, 1) + deltaOf(N1, 0) + write(9)));
    }

    @Test
    void delaysRetryIfPeerDidNotAdvance() {
        writeAndAwaitVersion(9);

        for (int i = 0; i < 10; i++) {
            peer.raw(node, ack(knows(N1, 3)));
        }
        assertThat(receipts()).hasSize(2);

        cluster.run(Duration.ofMillis(100));
        assertThat(receipts()).hasSize(3);
    }
}
