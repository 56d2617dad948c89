/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Demonstrates the deviations that {@link Conversation} and {@link Script} avoid, because no comparison is possible
 * after them. Each test checks the documented behaviour of both implementations.
 */
@WithRust
@Timeout(300)
class DeviationsTest {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int GRACE_ROUNDS = 20;
    private static final NodeIdentity SEED_NODE = new NodeIdentity("seed", 1, GossipAddress.parse("127.0.0.1:7001"));
    private static final NodeIdentity OTHER = new NodeIdentity("other", 5, GossipAddress.parse("127.0.0.1:7002"));

    private static TwinMembers twins(InteropCluster cluster) {
        return new TwinMembers(cluster.virtualRust(options()), VirtualJava.start(options(), new Random(1)));
    }

    private static PeerOptions options() {
        return new PeerOptions("subject", NetworkVariant.V0_IPV4)
                .port(7_000)
                .interval(INTERVAL)
                .tombstoneGrace(INTERVAL.multipliedBy(GRACE_ROUNDS))
                .seedNode(SEED_NODE.gossipAddress());
    }

    private static void send(TwinMembers twins, NodeIdentity speaker, Message message) {
        twins.receive(GossipPacket.of(
                speaker.gossipAddress(), twins.identity().gossipAddress(), ProtocolVersion.V0, message));
    }

    private static Message syn(NodeDigest... entries) {
        return new Message.Syn(Digest.of(List.of(entries)), "interop");
    }

    private static Message ack(NodeDelta nodeDelta) {
        return new Message.Ack(new Delta(List.of(nodeDelta)));
    }

    private static NodeDigest beat(NodeIdentity member, long heartbeat) {
        return new NodeDigest(member, heartbeat, 0, 0);
    }

    /** Demonstrates {@link Deviation#DELETED_ONCE}. */
    @Test
    void secondDeleteCreatesVersionOnlyInChitchat(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        twins.write(subject -> {
            subject.set("key", "value");
            subject.delete("key");
            subject.delete("key");
        });

        assertThat(own(twins.rust()).maxVersion()).isEqualTo(3);
        assertThat(own(twins.java()).maxVersion()).isEqualTo(2);
    }

    /** Demonstrates {@link Deviation#DELETED_STAYS_DELETED}. */
    @Test
    void deleteAfterTtlRevivesDeletedKeyOnlyInChitchat(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        twins.write(subject -> {
            subject.set("key", "value");
            subject.delete("key");
            subject.deleteAfterTtl("key");
        });

        assertThat(twins.rust().view().valueOf(twins.identity(), "key")).isEmpty();
        assertThat(twins.java().view().valueOf(twins.identity(), "key")).isNull();
    }

    /** Demonstrates {@link Deviation#BATCHED_TOMBSTONE_GC}. */
    @Test
    void javaCollectsOwnTombstonesInBatches(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        deleteOne(twins, "first");
        twins.advance(INTERVAL, 1);
        deleteOne(twins, "second");

        twins.advance(INTERVAL, GRACE_ROUNDS);
        assertThat(own(twins.rust()).lastGcVersion()).isEqualTo(4);
        assertThat(own(twins.java()).lastGcVersion()).isEqualTo(2);

        twins.advance(INTERVAL, GRACE_ROUNDS);
        assertThat(own(twins.java())).isEqualTo(own(twins.rust()));
    }

    /** Demonstrates {@link Deviation#COLLECTED_AHEAD}. */
    @Test
    void javaOmitsOldTombstonesFromALargeTransfer(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        send(twins, SEED_NODE, syn(beat(SEED_NODE, 1), beat(OTHER, 1)));
        List<KeyMutation> entries = List.of(
                new KeyMutation("gossip:can", "resume", 1, EntryStatus.SET),
                new KeyMutation("deleted", "", 2, EntryStatus.TOMBSTONE),
                new KeyMutation("a", "a".repeat(25_000), 3, EntryStatus.SET),
                new KeyMutation("b", "b".repeat(25_000), 4, EntryStatus.SET),
                new KeyMutation("c", "c".repeat(25_000), 5, EntryStatus.SET));
        for (KeyMutation entry : entries) {
            send(twins, SEED_NODE, ack(new NodeDelta(OTHER, 0, entry.version() - 1, List.of(entry), entry.version())));
        }
        twins.advance(INTERVAL, GRACE_ROUNDS * 3 / 4);

        TwinMembers.Answers answers = twins.receive(GossipPacket.of(
                SEED_NODE.gossipAddress(),
                twins.identity().gossipAddress(),
                ProtocolVersion.V0,
                syn(beat(SEED_NODE, 2))));

        assertThat(aboutOther(answers.rust()).lastGcVersion()).isZero();
        assertThat(aboutOther(answers.rust()).mutations()).contains(entries.get(1));
        assertThat(aboutOther(answers.java()).lastGcVersion()).isEqualTo(2);
        assertThat(aboutOther(answers.java()).mutations())
                .contains(entries.get(0))
                .doesNotContain(entries.get(1));
    }

    private static NodeDelta aboutOther(List<GossipPacket> responses) {
        Message.SynAck response = (Message.SynAck) responses.get(0).decode().message();
        return response.delta().nodeDeltas().stream()
                .filter(delta -> delta.identity().equals(OTHER))
                .findFirst()
                .orElseThrow();
    }

    private static void deleteOne(TwinMembers twins, String key) {
        twins.write(subject -> {
            subject.set(key, "value");
            subject.delete(key);
        });
    }

    /** Demonstrates {@link Deviation#OWN_STATE}. */
    @Test
    void onlyChitchatLetsOthersWriteItsState(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        KeyMutation forged = new KeyMutation("forged", "value", 1, EntryStatus.SET);
        send(twins, SEED_NODE, ack(new NodeDelta(twins.identity(), 0, 0, List.of(forged), 1)));

        assertThat(own(twins.rust()).entries()).containsOnlyKeys("forged");
        assertThat(own(twins.java()).entries()).isEmpty();
    }

    /** Demonstrates {@link Deviation#UNVERIFIED_SENDERS}. */
    @Test
    void onlyChitchatLearnsMembersFromUnverifiedSender(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        NodeIdentity invented = new NodeIdentity("invented", 1, GossipAddress.parse("127.0.0.1:7003"));
        send(twins, OTHER, syn(beat(OTHER, 1), beat(invented, 1)));

        assertThat(twins.rust().view().members()).containsOnlyKeys(twins.identity(), OTHER, invented);
        assertThat(twins.java().view().members()).containsOnlyKeys(twins.identity(), OTHER);
    }

    /** Demonstrates {@link Deviation#FOREIGN_CLUSTER}. */
    @Test
    void onlyChitchatLearnsFromASynThatWasMeantForItsPredecessor(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        NodeIdentity predecessor =
                new NodeIdentity("predecessor", 1, twins.identity().gossipAddress());
        send(twins, OTHER, syn(beat(OTHER, 1), beat(predecessor, 1)));

        assertThat(twins.rust().view().members()).containsOnlyKeys(twins.identity(), OTHER, predecessor);
        assertThat(twins.java().view().members()).containsOnlyKeys(twins.identity());
    }

    /** Demonstrates {@link Deviation#RELAYED_HEARTBEAT_RATE_LIMIT}. */
    @Test
    void javaRateLimitsRelayedHeartbeats(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        send(twins, SEED_NODE, syn(beat(OTHER, 1)));
        send(twins, SEED_NODE, syn(beat(OTHER, 500)));

        assertThat(twins.rust().view().of(OTHER).heartbeat()).isEqualTo(500);
        assertThat(twins.java().view().of(OTHER).heartbeat()).isBetween(2L, 499L);
    }

    /** Demonstrates {@link Deviation#SUPERSEDED_GENERATION}. */
    @Test
    void olderGenerationStaysLiveOnlyInChitchat(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        NodeIdentity older = new NodeIdentity("other", 4, GossipAddress.parse("127.0.0.1:7003"));
        for (int beat = 1; beat <= 4; beat++) {
            send(twins, SEED_NODE, syn(beat(older, beat), beat(OTHER, beat)));
            twins.advance(INTERVAL, 1);
        }

        assertThat(twins.rust().view().live()).containsExactlyInAnyOrder(twins.identity(), older, OTHER);
        assertThat(twins.java().view().live()).containsExactlyInAnyOrder(twins.identity(), OTHER);
    }

    /** Demonstrates {@link Deviation#TOMBSTONE_WITHOUT_VALUE}. */
    @Test
    void onlyChitchatKeepsValueOfTombstone(InteropCluster cluster) {
        TwinMembers twins = twins(cluster);
        send(twins, OTHER, syn(beat(OTHER, 1)));
        KeyMutation odd = new KeyMutation("key", "value", 1, EntryStatus.TOMBSTONE);
        send(twins, OTHER, ack(new NodeDelta(OTHER, 0, 0, List.of(odd), 1)));

        assertThat(twins.rust().view().entryOf(OTHER, "key")).isEqualTo(odd);
        assertThat(twins.java().view().entryOf(OTHER, "key"))
                .isEqualTo(new KeyMutation("key", "", 1, EntryStatus.TOMBSTONE));
    }

    private static ObservedCluster.NodeState own(InteropMember member) {
        return member.view().of(member.identity()).withoutHeartbeat();
    }
}
