/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.gossip.transport.internal.security.FailureReportingSslEngineOptions;
import io.gossip.transport.internal.vertx.UnsharedAddress;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Provides streams over TCP, optionally with TLS. */
public final class TcpStreamProvider implements ByteStreamProvider {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final Vertx vertx;
    private final ConnectionSecurity security;
    private final RejectedConnectionLog rejections;
    private @Nullable Sockets sockets; // with TLS, null until the keys are loaded

    private record Sockets(NetServer server, NetClient client) {}

    /** With TLS, uses the keys of {@link #reloadTls}. Without, secures streams like the member's other connections. */
    public TcpStreamProvider(
            Vertx vertx, boolean hasTls, ConnectionSecurity memberSecurity, RejectedConnectionLog rejections) {
        this.vertx = vertx;
        this.rejections = rejections;
        security = hasTls ? ConnectionSecurity.NONE : memberSecurity;
        sockets = hasTls ? null : create(null);
    }

    private Sockets create(@Nullable Keys keys) {
        NetServerOptions options = serverOptions(keys);
        if (keys != null) { // otherwise the member's security logs its own rejections
            options.setSslEngineOptions(new FailureReportingSslEngineOptions((address, cause) -> rejections.warn(
                    RejectedConnectionLog.Kind.TLS_HANDSHAKE,
                    address,
                    cause + "; check that both members set the option tls, and that each has a valid certificate"
                            + " from an authority in the other's trustPath")));
        }
        return new Sockets(vertx.createNetServer(options), vertx.createNetClient(clientOptions(keys)));
    }

    @Override
    public Future<Integer> listen(HostPort address, Handler<ByteStream> handler) {
        NetServer server = Objects.requireNonNull(sockets).server();
        server.connectHandler(socket -> handler.handle(new TcpStream(security.incoming(socket))));
        return UnsharedAddress.of(vertx, address.host(), address.port())
                .compose(server::listen)
                .map(NetServer::actualPort);
    }

    @Override
    public Future<ByteStream> connect(HostPort address) {
        return Objects.requireNonNull(sockets)
                .client()
                .connect(address.port(), address.host())
                .compose(socket -> security.outgoing(socket))
                .map(TcpStream::new);
    }

    @Override
    public Future<?> reloadTls(Keys keys) {
        Sockets open = sockets;
        if (open == null) {
            sockets = create(keys);
            return Future.succeededFuture();
        }
        return open.server()
                .updateSSLOptions(serverOptions(keys).getSslOptions(), true)
                .compose(renewed ->
                        open.client().updateSSLOptions(clientOptions(keys).getSslOptions(), true));
    }

    @Override
    public Future<?> close() {
        return sockets == null
                ? Future.succeededFuture()
                : Future.join(sockets.server().close(), sockets.client().close());
    }

    private static NetServerOptions serverOptions(@Nullable Keys keys) {
        NetServerOptions options = new NetServerOptions().setTcpNoDelay(true);
        if (keys != null) {
            options.setSsl(true).setClientAuth(ClientAuth.REQUIRED);
            options.setKeyCertOptions(keys.own().keyCert()).setTrustOptions(keys.trusted());
        }
        return options;
    }

    private static NetClientOptions clientOptions(@Nullable Keys keys) {
        NetClientOptions options = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        if (keys != null) {
            // Peers are identified by node id, not by host name. The certificate is checked for it after the hello.
            options.setSsl(true).setHostnameVerificationAlgorithm("");
            options.setKeyCertOptions(keys.own().keyCert()).setTrustOptions(keys.trusted());
        }
        return options;
    }
}
