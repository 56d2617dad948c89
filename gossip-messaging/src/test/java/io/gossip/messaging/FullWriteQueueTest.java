/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.FrameConnection;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.testkit.Waiting;
import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.StreamTransport;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a connection that has stopped reading until its write queue drains. Both ends share one event loop, so a stall of
 * the machine delays them alike.
 */
class FullWriteQueueTest {
    private static final int SILENCE_MILLIS = 300;
    private static final int WRITES = 30;
    private static final String DRAINED = "drained";

    private final Vertx vertx = Vertx.vertx();
    private final Promise<String> outcome = Promise.promise();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    @Test
    void abortsConnectionToPeerThatReadsNothing() {
        connect(ByteStream::pause);

        assertThat(Waiting.result(outcome.future())).contains("could send nothing");
    }

    @Test
    void keepsConnectionThatDrainsForLongerThanTheSilenceTimeout() {
        connect(peer -> peer.handler(bytes -> {
            peer.pause();
            vertx.setTimer(2 * SILENCE_MILLIS / WRITES, timer -> peer.resume());
        }));

        assertThat(Waiting.result(outcome.future())).isEqualTo(DRAINED);
    }

    private void connect(Handler<ByteStream> reader) {
        StreamTransport streams = new InMemoryNetwork(new Random(1))
                .transportWithStreams()
                .streams()
                .orElseThrow();
        GossipAddress member = GossipAddress.parse("127.0.0.1:1");
        HostPort address = new HostPort("127.0.0.1", 2);
        MessagingOptions options = new MessagingOptions().setSilenceTimeout(Duration.ofMillis(SILENCE_MILLIS));
        Handler<ByteStream> greeter = peer -> {
            peer.write(RawFrameClient.hello(new PeerId("peer", 1, 1)));
            reader.handle(peer);
        };
        Waiting.result(Waiting.onContext(
                vertx,
                () -> streams.listen(vertx, member, address, greeter)
                        .compose(listening -> streams.connect(vertx, member, address))
                        .map(stream -> new FrameConnection(vertx, stream, options::limits, new Filler()))));
    }

    private final class Filler implements FrameConnection.Listener {
        @Override
        public void helloReceived(FrameConnection connection) {
            for (int i = 0; i < WRITES; i++) {
                connection.send(Buffer.buffer(new byte[100_000]));
            }
            connection.pauseUntilDrained();
        }

        @Override
        public void received(FrameConnection connection, Frame frame) {}

        @Override
        public void writable(FrameConnection connection) {
            outcome.tryComplete(DRAINED);
        }

        @Override
        public void closed(FrameConnection connection, String reason) {
            outcome.tryComplete(reason);
        }
    }
}
