/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.StreamTransport;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.net.BindException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** The connections of an {@code InMemoryNetwork}. Thread-safe; it takes the network's lock after its own. */
public final class InMemoryStreamTransport implements StreamTransport {
    private static final int FIRST_FREE_PORT = 49_152;

    private record Server(Context context, GossipAddress member, Handler<ByteStream> handler) {}

    private record Pipe(GossipAddress from, GossipAddress to, InMemoryStream client) {}

    private final BiPredicate<GossipAddress, GossipAddress> isPartitioned;
    private final Map<HostPort, Server> servers = new HashMap<>();
    private final List<Pipe> pipes = new ArrayList<>();

    public InMemoryStreamTransport(BiPredicate<GossipAddress, GossipAddress> isPartitioned) {
        this.isPartitioned = isPartitioned;
    }

    @Override
    public synchronized Future<Listener> listen(
            Vertx vertx, GossipAddress member, HostPort address, Handler<ByteStream> handler) {
        HostPort bound = address.port() == 0 ? withFreePort(address.host()) : address;
        Server server = new Server(vertx.getOrCreateContext(), member, handler);
        if (servers.putIfAbsent(bound, server) != null) {
            return Future.failedFuture(
                    new BindException(
                            "cannot listen on " + address
                                    + " in the in-memory network: address already in use. Give each member its own port, or use port 0"));
        }
        return Future.succeededFuture(new Listener() {
            @Override
            public int port() {
                return bound.port();
            }

            @Override
            public Future<Void> close() {
                synchronized (InMemoryStreamTransport.this) {
                    servers.remove(bound, server);
                }
                return Future.succeededFuture();
            }
        });
    }

    private HostPort withFreePort(String host) {
        int port = FIRST_FREE_PORT;
        while (port < 0xffff && servers.containsKey(new HostPort(host, port))) {
            port++;
        }
        return new HostPort(host, port);
    }

    @Override
    public synchronized Future<ByteStream> connect(Vertx vertx, GossipAddress member, HostPort address) {
        Server server = servers.get(address);
        if (server != null && !isPartitioned.test(member, server.member)) {
            InMemoryStream client = new InMemoryStream(vertx.getOrCreateContext());
            InMemoryStream accepted = new InMemoryStream(server.context);
            InMemoryStream.join(client, accepted);
            if (accepted.post(() -> server.handler.handle(accepted))) {
                pipes.removeIf(pipe -> pipe.client.isClosed());
                pipes.add(new Pipe(member, server.member, client));
                return later(vertx, Future.succeededFuture(client));
            }
        }
        return later(
                vertx,
                Future.failedFuture(
                        new ConnectException(
                                "cannot reach " + address
                                        + " in the in-memory network. Start the member that listens there, or heal() the network if the link is cut")));
    }

    // As with TCP, the result is never reported before the call has returned.
    private static Future<ByteStream> later(Vertx vertx, Future<ByteStream> result) {
        return Future.future(promise -> vertx.runOnContext(ignored -> promise.handle(result)));
    }

    /** Breaks the connections between members that are partitioned. */
    public synchronized void breakPartitioned() {
        pipes.stream()
                .filter(pipe -> isPartitioned.test(pipe.from, pipe.to))
                .forEach(pipe -> pipe.client.post(pipe.client::abort));
    }
}
