/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.identity.GossipAddress;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.BindException;
import java.net.ConnectException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class InMemoryStreamTransportTest {
    private static final GossipAddress ONE = GossipAddress.parse("127.0.0.1:1");
    private static final GossipAddress TWO = GossipAddress.parse("127.0.0.1:2");
    private static final HostPort ADDRESS = new HostPort("two", 80);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final StreamTransport streams =
            network.transportWithStreams().streams().orElseThrow();
    private final Promise<ByteStream> accepted = Promise.promise();
    private final Promise<Void> closed = Promise.promise();
    private final List<String> received = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private <T> T on(Supplier<Future<T>> task) {
        return Future.<T>future(
                        result -> context.runOnContext(ignored -> task.get().onComplete(result)))
                .await();
    }

    private StreamTransport.Listener listenPaused() {
        return on(() -> streams.listen(vertx, TWO, ADDRESS, stream -> {
            stream.pause();
            stream.handler(bytes -> received.add(bytes.toString()));
            stream.closeHandler(closed::complete);
            accepted.tryComplete(stream);
        }));
    }

    private ByteStream connect() {
        return on(() -> streams.connect(vertx, ONE, ADDRESS));
    }

    @Test
    void aWriteWaitsForAPausedReaderAndTheEndComesAfterIt() {
        listenPaused();
        ByteStream client = connect();
        Future<Void> written = on(() -> Future.succeededFuture(client.write(Buffer.buffer("a"))));
        on(() -> {
            client.close();
            return Future.succeededFuture();
        });
        ByteStream server = accepted.future().await();
        assertThat(on(() -> Future.succeededFuture(written.isComplete()))).isFalse();

        context.runOnContext(ignored -> server.resume());

        closed.future().await();
        written.await();
        assertThat(received).containsExactly("a");
    }

    @Test
    void partitionBreaksAndBlocksConnectionsUntilHealed() {
        listenPaused();
        connect();

        network.cutOneWay(TWO, ONE);

        closed.future().await();
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
        network.heal();
        assertThat(connect()).isNotNull();
    }

    @Test
    void anAddressHasOneListenerAtATime() {
        StreamTransport.Listener first = listenPaused();
        assertThatThrownBy(this::listenPaused).isInstanceOf(BindException.class);

        first.close().await();

        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
        assertThat(listenPaused().port()).isEqualTo(80);
    }
}
