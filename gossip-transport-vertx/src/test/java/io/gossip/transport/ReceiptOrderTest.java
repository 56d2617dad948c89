/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.message.Message;
import io.gossip.core.wire.Envelope;
import io.gossip.core.wire.IdentityTable;
import io.gossip.core.wire.MessageCodec;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A writer that has received a receipt relies on the receiver's handlers having seen the write. */
class ReceiptOrderTest {
    private record Receipt(long confirmedVersion, long handledVersion) {}

    private final InMemoryNetwork network = new InMemoryNetwork(TestRandom.create());
    private final NodeFixture fixture = new NodeFixture(network.transport(), GossipAddress.parse("10.7.0.1:0"));
    private final AtomicLong handledVersion = new AtomicLong();
    private final List<Receipt> receipts = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void sendsAReceiptOnlyAfterTheChangeHandlerHasSeenTheWrite() {
        // The long pause stops the eager pushes, so the writes arrive together with the receipt requests.
        GossipNode writer = fixture.start(fixture.options("writer").setPushPauseMillis(60_000));
        Transport recording =
                (vertx, address) -> network.transport().open(vertx, address).map(ReceiptRecorder::new);
        GossipNode reader =
                Waiting.result(GossipNode.start(fixture.vertx, fixture.options("reader", writer), Map.of(), recording));
        reader.changeHandler(events -> events.forEach(event -> {
            if (event instanceof ClusterEvent.KeysChanged keys
                    && keys.identity().equals(writer.self())) {
                handledVersion.set(keys.maxVersion());
            }
        }));
        Waiting.until(fixture.vertx, () -> writer.liveNodes().map(live -> live.size() == 2));

        for (int write = 0; write < 100; write++) {
            String value = "value " + write;
            long version = Waiting.result(writer.withState(access -> access.set("k", value)))
                    .version();
            assertThat(Waiting.result(writer.awaitKnown(version, Set.of(), Duration.ofMinutes(10))))
                    .isEmpty();
            if (write == 0) {
                receipts.clear(); // Earlier versions may have arrived before the handler was set.
            }
        }

        assertThat(receipts)
                .isNotEmpty()
                .allSatisfy(receipt ->
                        assertThat(receipt.handledVersion()).isGreaterThanOrEqualTo(receipt.confirmedVersion()));
    }

    /** Records each node delta about the writer that the reader sends to it, which is a receipt. */
    private final class ReceiptRecorder extends GossipSocket.Forwarding {
        private final MessageCodec codec = new MessageCodec(1 << 20, new IdentityTable());

        ReceiptRecorder(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            if (codec.decode(datagram) instanceof Envelope envelope && envelope.message() instanceof Message.Ack ack) {
                ack.delta().nodeDeltas().stream()
                        .filter(delta -> delta.identity().gossipAddress().equals(target))
                        .forEach(delta -> receipts.add(new Receipt(delta.maxVersion(), handledVersion.get())));
            }
            return super.send(datagram, target);
        }
    }
}
