/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.StreamTransport;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/** Provides streams through the {@link StreamTransport} of a member. Confined to one event loop. */
public final class CustomTransportStreamProvider implements ByteStreamProvider {
    private static final String NO_TLS =
            "The messaging option tls is set, but the custom transport's streams do not support TLS."
                    + " Remove it with MessagingOptions.setTls(null).";

    private final Vertx vertx;
    private final StreamTransport transport;
    private final GossipAddress member;
    private StreamTransport.@Nullable Listener listener;

    /** Creates the provider. Throws {@link IllegalArgumentException} if TLS is asked for, which it cannot provide. */
    public CustomTransportStreamProvider(Vertx vertx, boolean hasTls, StreamTransport transport, GossipAddress member) {
        if (hasTls) {
            throw new IllegalArgumentException(NO_TLS);
        }
        this.vertx = vertx;
        this.transport = transport;
        this.member = member;
    }

    @Override
    public Future<Integer> listen(HostPort address, Handler<ByteStream> handler) {
        return transport.listen(vertx, member, address, handler).map(bound -> {
            listener = bound;
            return bound.port();
        });
    }

    @Override
    public Future<ByteStream> connect(HostPort address) {
        return transport.connect(vertx, member, address);
    }

    @Override
    public Future<?> reloadTls(Keys keys) {
        return Future.failedFuture(new IllegalArgumentException(NO_TLS));
    }

    @Override
    public Future<?> close() {
        return listener == null ? Future.succeededFuture() : listener.close();
    }
}
