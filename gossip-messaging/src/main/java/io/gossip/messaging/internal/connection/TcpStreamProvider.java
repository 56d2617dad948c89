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
import org.jspecify.annotations.Nullable;

/** Provides streams over TCP, optionally with TLS. */
public final class TcpStreamProvider implements ByteStreamProvider {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final Vertx vertx;
    private final NetServer server;
    private final NetClient client;
    private final ConnectionSecurity security;

    /** Uses mutual TLS with the given keys. Without keys, secures streams like the member's other connections. */
    public TcpStreamProvider(
            Vertx vertx, @Nullable Keys keys, ConnectionSecurity memberSecurity, RejectedConnectionLog rejections) {
        this.vertx = vertx;
        security = keys == null ? memberSecurity : ConnectionSecurity.NONE;
        NetServerOptions options = serverOptions(keys);
        if (keys != null) { // otherwise memberSecurity logs its own rejections
            options.setSslEngineOptions(new FailureReportingSslEngineOptions((address, cause) -> rejections.warn(
                    RejectedConnectionLog.Kind.TLS_HANDSHAKE,
                    address,
                    cause + "; check that both members set the option tls, and that each has a valid certificate"
                            + " from an authority in the other's trustPath")));
        }
        server = vertx.createNetServer(options);
        client = vertx.createNetClient(clientOptions(keys));
    }

    @Override
    public Future<Integer> listen(HostPort address, Handler<ByteStream> handler) {
        server.connectHandler(socket -> handler.handle(new TcpStream(security.incoming(socket))));
        return UnsharedAddress.of(vertx, address.host(), address.port())
                .compose(server::listen)
                .map(NetServer::actualPort);
    }

    @Override
    public Future<ByteStream> connect(HostPort address) {
        return client.connect(address.port(), address.host())
                .compose(socket -> security.outgoing(socket))
                .map(TcpStream::new);
    }

    @Override
    public Future<?> reloadTls(Keys keys) {
        return server.updateSSLOptions(serverOptions(keys).getSslOptions(), true)
                .compose(renewed -> client.updateSSLOptions(clientOptions(keys).getSslOptions(), true));
    }

    @Override
    public Future<?> close() {
        return Future.join(server.close(), client.close());
    }

    private static NetServerOptions serverOptions(@Nullable Keys keys) {
        NetServerOptions options = new NetServerOptions().setTcpNoDelay(true);
        if (keys != null) {
            options.setSsl(true).setClientAuth(ClientAuth.REQUIRED);
            options.setKeyCertOptions(keys.own()).setTrustOptions(keys.trusted());
        }
        return options;
    }

    private static NetClientOptions clientOptions(@Nullable Keys keys) {
        NetClientOptions options = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        if (keys != null) {
            // Peers are identified by node id, not by host name. The certificate is checked for it after the hello.
            options.setSsl(true).setHostnameVerificationAlgorithm("");
            options.setKeyCertOptions(keys.own()).setTrustOptions(keys.trusted());
        }
        return options;
    }
}
