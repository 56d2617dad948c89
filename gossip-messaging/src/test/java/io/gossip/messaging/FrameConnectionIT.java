/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.internal.connection.EventLoopExecutor;
import io.gossip.messaging.internal.connection.FrameConnection;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameConnectionIT {
    private static final Buffer FRAME = Buffer.buffer(new byte[5_000]);

    private final Vertx vertx = Vertx.vertx();
    private final EventLoopExecutor loop =
            new EventLoopExecutor(vertx.getOrCreateContext(), false, IllegalStateException::new);
    private final NetServer server = vertx.createNetServer();
    private final NetClient client = vertx.createNetClient(); // Vert.x closes an unreferenced client
    private final Promise<NetSocket> reader = Promise.promise();
    private final Promise<Void> drained = Promise.promise();

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    private FrameConnection connect() {
        server.connectHandler(socket -> reader.complete(socket.pause()));
        int port = Waiting.result(server.listen(0, "127.0.0.1")).actualPort();
        return Waiting.result(loop.call(() -> client.connect(port, "127.0.0.1")
                .map(socket -> new FrameConnection(
                        vertx, socket, MessagingCluster.longTimeoutOptions()::limits, new Writer()))));
    }

    @Test
    void doesNotSignalWritableDuringSend() {
        FrameConnection connection = connect();
        Waiting.result(reader.future()).resume();

        boolean wasAsked = Waiting.result(loop.call(() -> {
            connection.send(Buffer.buffer(new byte[256 << 10])); // fills the queue; the kernel accepts it at once
            return Future.succeededFuture(drained.future().isComplete());
        }));

        assertThat(wasAsked).isFalse();
        Waiting.result(drained.future());
    }

    @Test
    void measuresWriteQueueInBytes() {
        FrameConnection connection = connect();
        boolean isFullAfterForty = Waiting.result(loop.call(() -> {
            for (int i = 0; i < 40; i++) {
                connection.send(FRAME);
            }
            return Future.succeededFuture(connection.isWriteQueueFull());
        }));
        assertThat(isFullAfterForty).isFalse();

        Waiting.result(loop.call(() -> {
            while (!connection.isWriteQueueFull()) {
                connection.send(FRAME);
            }
            return Future.succeededFuture();
        }));
        Waiting.result(reader.future()).resume();

        Waiting.result(drained.future());
    }

    private final class Writer implements FrameConnection.Listener {
        @Override
        public void helloReceived(FrameConnection connection) {}

        @Override
        public void received(FrameConnection connection, Frame frame) {}

        @Override
        public void writable(FrameConnection connection) {
            drained.tryComplete();
        }

        @Override
        public void closed(FrameConnection connection, String reason) {}
    }
}
