/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An open socket that the test's thread drives. It records received datagrams and the contexts of its handlers. */
public final class RecordingSocket {
    public final GossipSocket socket;
    public final BlockingQueue<Datagram> received = new LinkedBlockingQueue<>();
    public final List<Throwable> broken = new CopyOnWriteArrayList<>();
    public final List<@Nullable Context> contexts = new CopyOnWriteArrayList<>();
    final Context context;

    private RecordingSocket(GossipSocket socket, Context context) {
        this.socket = socket;
        this.context = context;
        socket.datagramHandler(datagram -> {
            contexts.add(Vertx.currentContext());
            received.add(datagram);
        });
        socket.brokenHandler(failure -> {
            contexts.add(Vertx.currentContext());
            broken.add(failure);
        });
    }

    public static Future<RecordingSocket> tryOpen(Vertx vertx, Transport transport, GossipAddress address) {
        return Waiting.onContext(vertx, () -> {
            Context context = vertx.getOrCreateContext();
            return transport.open(vertx, address).map(socket -> new RecordingSocket(socket, context));
        });
    }

    public static RecordingSocket open(Vertx vertx, Transport transport, GossipAddress address) {
        return Waiting.result(tryOpen(vertx, transport, address));
    }

    public GossipAddress address() {
        return socket.localAddress();
    }

    public Future<Void> send(byte[] datagram, GossipAddress target) {
        return on(() -> socket.send(datagram, target));
    }

    public Future<Void> close() {
        return on(socket::close);
    }

    public Datagram next() {
        try {
            Datagram datagram = received.poll(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (datagram == null) {
                throw new AssertionError("nothing arrived at " + address());
            }
            return datagram;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Future<Void> on(Supplier<Future<Void>> task) {
        Promise<Void> promise = Promise.promise();
        context.runOnContext(ignored -> task.get().onComplete(promise));
        return promise.future();
    }
}
