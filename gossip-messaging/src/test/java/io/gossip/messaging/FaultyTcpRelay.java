/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.testkit.Waiting;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP relay that can close, stall or delay the connections that pass through it. */
final class FaultyTcpRelay {
    private final Vertx vertx;
    private final NetServer server;
    private final NetClient client;
    private final int targetPort;
    private final Set<NetSocket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile Handler<Buffer> listener = bytes -> {};
    private volatile boolean stalled;
    private volatile boolean refusing;
    private volatile long delayMillis;

    FaultyTcpRelay(Vertx vertx, int targetPort) {
        this.vertx = vertx;
        this.targetPort = targetPort;
        server = vertx.createNetServer();
        client = vertx.createNetClient();
        Waiting.result(server.connectHandler(this::join).listen(0, "127.0.0.1"));
    }

    int port() {
        return server.actualPort();
    }

    /** Returns the number of connections accepted so far. */
    int connections() {
        return connections.get();
    }

    /** Returns whether no connection is open. */
    boolean isIdle() {
        return sockets.isEmpty();
    }

    /** Sets whether new connections are closed at once. Open connections are not affected. */
    void refuse(boolean value) {
        refusing = value;
    }

    /** Sets a handler that sees all relayed bytes. */
    void tap(Handler<Buffer> value) {
        listener = value;
    }

    /** Closes all open connections. New connections are still accepted. */
    void cut() {
        sockets.forEach(NetSocket::close);
    }

    /** Closes all open connections and stops accepting new ones. */
    void close() {
        Waiting.result(server.close());
        cut();
    }

    /** Discards all traffic in both directions without closing anything, which leaves connections half-open. */
    void stall() {
        stalled = true;
    }

    /** Relays new connections again. Stalled connections have lost bytes and stay silent. */
    void recover() {
        stalled = false;
    }

    /** Delays each further chunk by the given time. */
    void delay(long millis) {
        delayMillis = millis;
    }

    private void join(NetSocket near) {
        connections.incrementAndGet();
        if (refusing) {
            near.close();
            return;
        }
        near.pause();
        client.connect(targetPort, "127.0.0.1")
                .onComplete(
                        far -> {
                            RelayState state = new RelayState();
                            pass(near, far, state);
                            pass(far, near, state);
                            near.resume();
                        },
                        refused -> near.close());
    }

    /** The state of one relayed connection. Once it has lost bytes, nothing more may pass. */
    private static final class RelayState {
        private volatile boolean broken;
    }

    private void pass(NetSocket from, NetSocket to, RelayState state) {
        sockets.add(from);
        from.handler(bytes -> {
            listener.handle(bytes);
            state.broken |= stalled;
            if (!state.broken) {
                later(() -> to.write(Buffer.buffer(bytes.getBytes())));
            }
        });
        from.closeHandler(nothing -> {
            sockets.remove(from);
            if (!state.broken) {
                later(to::close);
            }
        });
    }

    // Chunks keep their order, because all timers have the same delay and run on one event loop.
    private void later(Runnable work) {
        long delay = delayMillis;
        if (delay == 0) {
            work.run();
        } else {
            vertx.setTimer(delay, timer -> work.run());
        }
    }
}
