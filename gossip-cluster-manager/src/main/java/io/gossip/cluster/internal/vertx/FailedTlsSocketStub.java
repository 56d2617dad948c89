/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/**
 * A stand-in for a bus connection whose TLS handshake failed: it fails every write with the cause and then closes. If the
 * connection attempt itself failed, Vert.x would log a stack trace for each message, because each message starts a new attempt.
 */
final class FailedTlsSocketStub {
    private FailedTlsSocketStub() {}

    // A proxy, because the interface differs between versions of Vert.x.
    static NetSocket of(Vertx vertx, NetSocket closed, Throwable cause) {
        InvocationHandler calls = (proxy, method, arguments) -> switch (method.getName()) {
            case "write" -> Future.failedFuture(cause);
            case "closeHandler" -> {
                Handler<?> handler = (Handler<?>) arguments[0];
                vertx.runOnContext(ignored -> handler.handle(null));
                yield proxy;
            }
            default -> {
                Object result = method.invoke(closed, arguments);
                yield result instanceof NetSocket ? proxy : result;
            }
        };
        return (NetSocket)
                Proxy.newProxyInstance(NetSocket.class.getClassLoader(), new Class<?>[] {NetSocket.class}, calls);
    }
}
