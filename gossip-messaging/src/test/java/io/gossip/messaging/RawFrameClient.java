/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.frame.Role;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.atomic.AtomicReference;

/** A TCP client that sends arbitrary bytes to the messaging port of a member. */
final class RawFrameClient {
    private static final int ATTEMPTS = 5;

    final NetSocket socket;
    private final NetClient client; // retained, because Vert.x closes an unreferenced client and its sockets
    private final AtomicReference<String> answer = new AtomicReference<>("");
    private final Promise<String> closed = Promise.promise();

    RawFrameClient(Vertx vertx, int port) {
        this(vertx, port, new NetClientOptions());
    }

    RawFrameClient(Vertx vertx, int port, NetClientOptions options) {
        client = vertx.createNetClient(options);
        // The test's thread could attach its listener after the member has closed the connection.
        socket = Waiting.result(Waiting.onContext(vertx, () -> connect(port, ATTEMPTS)));
    }

    // Retries, because either side aborts a TLS handshake after ten seconds, which a busy machine can exceed.
    private Future<NetSocket> connect(int port, int attempts) {
        // The handlers are set on the event loop, before the socket can have any events.
        return client.connect(port, "127.0.0.1")
                .map(connected -> {
                    connected.handler(bytes -> answer.accumulateAndGet(bytes.toString(), String::concat));
                    connected.closeHandler(nothing -> closed.tryComplete(received()));
                    return connected;
                })
                .recover(failure -> attempts > 1 ? connect(port, attempts - 1) : Future.failedFuture(failure));
    }

    /** Returns the messaging port of a member, as seen by another member. */
    static int port(MessageNode seenBy, String nodeId) {
        return seenBy.peers().current().values().stream()
                .filter(peer -> peer.id().nodeId().equals(nodeId))
                .findFirst()
                .orElseThrow()
                .address()
                .port();
    }

    /** Returns the id of a member, as seen by another member. */
    static PeerId id(MessageNode seenBy, String nodeId) {
        return seenBy.peers().current().keySet().stream()
                .filter(peer -> peer.nodeId().equals(nodeId))
                .findFirst()
                .orElseThrow();
    }

    static Buffer hello(PeerId peer) {
        return FrameCodec.encode(new Frame.Hello(Role.MEMBER, "test", peer));
    }

    static Buffer data(PeerId from, PeerId to, long sequence, Buffer payload) {
        return FrameCodec.encode(new Frame.Data(from, to, false, sequence, 0, Frame.Kind.PLAIN, 0, 0, false, payload));
    }

    private String received() {
        return String.valueOf(answer.get());
    }

    void write(Buffer bytes) {
        Waiting.result(socket.write(bytes));
    }

    /** Waits for the hello of the member. */
    void awaitHello() {
        Waiting.until(() -> received().contains("GMSG"), () -> "no hello, but " + received());
    }

    /** Waits until the received bytes contain a text, such as a payload or a goodbye reason. */
    void awaitText(String text) {
        Waiting.until(() -> received().contains(text), () -> "no '" + text + "', but " + received());
    }

    /** Waits until the member closes the connection, and returns everything that it sent. */
    String awaitClose() {
        return Waiting.result(closed.future());
    }

    void close() {
        Waiting.result(socket.close());
    }
}
