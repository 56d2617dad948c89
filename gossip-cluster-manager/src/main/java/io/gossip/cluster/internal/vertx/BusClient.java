/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.transport.internal.security.ClientTlsHandshake;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** The client that the event bus sees. It is a proxy, because the interface differs between versions of Vert.x. Thread-safe. */
final class BusClient implements InvocationHandler {
    private final NetClient delegate;
    private final @Nullable ConnectionSecurity tls;
    private final BusConnections connections;

    private BusClient(NetClient delegate, @Nullable ConnectionSecurity tls, BusConnections connections) {
        this.delegate = delegate;
        this.tls = tls;
        this.connections = connections;
    }

    static Object wrap(NetClient delegate, @Nullable ConnectionSecurity tls, BusConnections connections) {
        return Proxy.newProxyInstance(
                NetClient.class.getClassLoader(),
                new Class<?>[] {NetClient.class},
                new BusClient(delegate, tls, connections));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return switch (method.getName()) {
                case "connect" -> connections.connect(() -> dial(method, arguments));
                case "close" -> connections.shutDown().transform(drained -> delegate.close());
                default -> method.invoke(delegate, arguments);
            };
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    private Future<NetSocket> dial(Method connect, Object[] arguments) {
        ConnectionSecurity security = tls;
        try {
            Future<NetSocket> plain = ((Future<?>) connect.invoke(delegate, arguments)).map(NetSocket.class::cast);
            return security == null ? plain : plain.compose(socket -> ClientTlsHandshake.perform(security, socket));
        } catch (InvocationTargetException thrown) {
            return Future.failedFuture(thrown.getTargetException());
        } catch (IllegalAccessException inaccessible) {
            return Future.failedFuture(inaccessible);
        }
    }
}
