/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member restarts at the same address after a write, while datagrams of its predecessor are still in flight. */
class LateConfirmationTest {
    private static final Duration TIMEOUT = Duration.ofMillis(50);
    private static final long PREDECESSOR_GENERATION = 1;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final VirtualCluster.Node writer =
            cluster.start("n1", 1, 1, Map.of(), b -> b.pushPause(Duration.ofMillis(20)), 2);
    private final VirtualCluster.ScriptedPeer peer = cluster.liveScriptedPeer(writer, 2, "old");
    private final NodeIdentity predecessor = peer.identity("old", PREDECESSOR_GENERATION);
    private final long version = write("red");

    private long write(String value) {
        return writer.with(access -> access.set("color", value)).version();
    }

    private NodeIdentity restart(long generation) {
        NodeIdentity successor = peer.identity("new", generation);
        for (int heartbeat = 1; heartbeat <= 3; heartbeat++) {
            peer.syn(writer, VirtualCluster.entry(successor, heartbeat));
        }
        KeyMutation can = new KeyMutation(ReservedKeys.CAN, "receipts", 1, EntryStatus.SET);
        peer.ack(writer, new NodeDelta(successor, 0, 0, List.of(can), 1));
        cluster.run(VirtualCluster.INTERVAL);
        assertThat(writer.live()).contains("new");
        writer.effects.clear();
        return successor;
    }

    private void await(long awaited, NodeIdentity member) {
        writer.handle(new Input.KnowledgeAwaited(7, awaited, Set.of(member), TIMEOUT.toNanos()));
    }

    private void receipt(long received) {
        peer.ack(writer, new NodeDelta(writer.identity(), received, 0, List.of(), received));
    }

    private void digest(NodeIdentity sender, long received) {
        peer.syn(writer, VirtualCluster.entry(sender, 4), new NodeDigest(writer.identity(), 1, 0, received));
    }

    private Set<NodeIdentity> missing() {
        cluster.run(TIMEOUT);
        List<Effect.KnowledgeSettled> settled = writer.effects.stream()
                .filter(Effect.KnowledgeSettled.class::isInstance)
                .map(Effect.KnowledgeSettled.class::cast)
                .toList();
        assertThat(settled).hasSize(1);
        return settled.get(0).missing();
    }

    private List<DatagramType> requests() {
        return writer.sent().stream()
                .filter(send -> send.purpose() == Effect.Purpose.RECEIPT)
                .map(Effect.Send::type)
                .toList();
    }

    /** Generation 0 is that of a successor whose clock was set back. */
    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void lateDigestDoesNotConfirmForSuccessor(long generation) {
        NodeIdentity successor = restart(generation);
        await(version, successor);

        digest(predecessor, version);

        assertThat(missing()).containsExactly(successor);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void lateReceiptDoesNotConfirmForSuccessor(long generation) {
        NodeIdentity successor = restart(generation);
        await(version, successor);

        receipt(version);

        assertThat(missing()).containsExactly(successor);
    }

    @Test
    void digestThatListsSuccessorConfirmsAnEarlierWrite() {
        NodeIdentity successor = restart(2);
        await(version, successor);

        digest(successor, version);

        assertThat(missing()).isEmpty();
    }

    @Test
    void receiptConfirmsAWriteThatThePredecessorCannotHave() {
        NodeIdentity successor = restart(2);
        long later = write("blue");
        await(later, successor);

        receipt(later);

        assertThat(missing()).isEmpty();
        assertThat(requests()).containsExactly(DatagramType.ACK);
    }

    @Test
    void asksOnceForADigestHoweverManyDoubtfulReceiptsArrive() {
        await(version, restart(2));

        for (int i = 0; i < 10; i++) {
            receipt(version);
        }

        assertThat(requests()).containsExactly(DatagramType.ACK, DatagramType.SYN);
    }

    @Test
    void sendsTheWriteAgainIfTheDigestContradictsTheReceipt() {
        NodeIdentity successor = restart(2);
        writer.handle(new Input.KnowledgeAwaited(7, version, Set.of(successor), 1_000_000_000));
        receipt(version);

        digest(successor, 0);
        cluster.runUntil(() -> requests().size() > 2, Duration.ofSeconds(1));

        assertThat(requests()).containsExactly(DatagramType.ACK, DatagramType.SYN, DatagramType.ACK);
        cluster.run(Duration.ofMillis(2));
        assertThat(peer.last(Message.Ack.class).delta().nodeDeltas())
                .flatExtracting(NodeDelta::mutations)
                .extracting(KeyMutation::value)
                .contains("red");
    }

    @Test
    void requestsTheNextWriteAtOnceAfterTheDigest() {
        NodeIdentity successor = restart(2);
        await(version, successor);
        receipt(version);
        digest(successor, version);

        await(write("blue"), successor);

        assertThat(requests()).containsExactly(DatagramType.ACK, DatagramType.SYN, DatagramType.ACK);
    }

    @Test
    void successorEndsTheWaitForItsPredecessor() {
        NodeIdentity successor = restart(2);
        assertThat(writer.live()).contains("old");
        await(version, predecessor);

        digest(successor, version);

        assertThat(missing()).isEmpty();
    }
}
