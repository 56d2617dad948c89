/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A writer whose write was confirmed, by a receipt or a digest, relies on the reader's handlers having seen it. */
class ConfirmationOrderTest {
    private record Confirmation(long confirmedVersion, long handledVersion) {}

    private final InMemoryNetwork network = new InMemoryNetwork(TestRandom.create());
    private final NodeFixture fixture = new NodeFixture(network.transport(), GossipAddress.parse("10.7.0.1:0"));
    private final AtomicLong handledVersion = new AtomicLong();
    private final List<Confirmation> receipts = new CopyOnWriteArrayList<>();
    private final List<Confirmation> digests = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void sendsAReceiptOnlyAfterTheChangeHandlerHasSeenTheWrite() {
        // The long pause stops the eager pushes, so the writes arrive together with the receipt requests.
        GossipNode writer = fixture.start(fixture.options("writer").setPushPauseMillis(60_000));
        joinReader(writer, fixture.options("reader"));

        for (int write = 0; write < 100; write++) {
            awaitConfirmation(writer, write(writer, "k", "value " + write));
        }

        assertHandledFirst(receipts);
    }

    @Test
    void requestsTheNextPartOfACatchUpOnlyAfterTheChangeHandlerHasSeenTheLast() {
        GossipNode writer = fixture.start(fixture.options("writer"));
        RandomGenerator random = TestRandom.create();
        long version = 0;
        for (int key = 0; key < 100; key++) {
            String incompressible = new String(random.ints(10_000, '!', '~').toArray(), 0, 10_000);
            version = write(writer, "k" + key, incompressible);
        }

        // Unlike V2 digests, those of V0 can be decoded without the state of the receiver.
        joinReader(writer, fixture.options("reader").setProtocolVersion(ProtocolVersion.V0));
        awaitConfirmation(writer, version);

        assertHandledFirst(digests);
    }

    private void joinReader(GossipNode writer, GossipNodeOptions options) {
        Transport recording = (vertx, address) ->
                network.transport().open(vertx, address).map(socket -> new ConfirmationRecorder(socket, writer.self()));
        GossipNode reader = Waiting.result(
                GossipNode.start(fixture.vertx, options.setPlain(PlainDatagrams.SEND), Map.of(), recording));
        reader.changeHandler(events -> events.forEach(event -> {
            if (event instanceof ClusterEvent.KeysChanged keys
                    && keys.identity().equals(writer.self())) {
                handledVersion.set(keys.maxVersion());
            }
        }));
        Waiting.result(reader.gossip(writer.listenAddress()));
        Waiting.until(fixture.vertx, () -> writer.liveNodes().map(live -> live.size() == 2));
    }

    private static long write(GossipNode writer, String key, String value) {
        return Waiting.result(writer.withState(access -> access.set(key, value)))
                .version();
    }

    private static void awaitConfirmation(GossipNode writer, long version) {
        assertThat(Waiting.result(writer.awaitKnown(version, Set.of(), Duration.ofMinutes(10))))
                .isEmpty();
    }

    private static void assertHandledFirst(List<Confirmation> confirmations) {
        assertThat(confirmations)
                .anyMatch(sent -> sent.confirmedVersion() > 0)
                .allSatisfy(sent -> assertThat(sent.handledVersion()).isGreaterThanOrEqualTo(sent.confirmedVersion()));
    }

    /** Records each version of the writer's state that the reader reports to it. */
    private final class ConfirmationRecorder extends GossipSocket.Forwarding {
        private final MessageCodec codec = new MessageCodec(1 << 20, new IdentityTable());
        private final NodeIdentity writer;

        ConfirmationRecorder(GossipSocket socket, NodeIdentity writer) {
            super(socket);
            this.writer = writer;
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            if (codec.decode(datagram) instanceof Envelope envelope) {
                switch (envelope.message()) {
                    case Message.Ack ack ->
                        ack.delta().nodeDeltas().stream()
                                .filter(delta -> delta.identity().equals(writer))
                                .forEach(delta ->
                                        receipts.add(new Confirmation(delta.maxVersion(), handledVersion.get())));
                    case Message.Syn syn -> recordDigest(syn.digest());
                    case Message.SynAck synAck -> recordDigest(synAck.digest());
                    case Message.BadCluster _ -> {}
                }
            }
            return super.send(datagram, target);
        }

        private void recordDigest(Digest digest) {
            for (int i = 0; i < digest.size(); i++) {
                if (digest.identity(i).equals(writer)) {
                    digests.add(new Confirmation(digest.maxVersion(i), handledVersion.get()));
                }
            }
        }
    }
}
