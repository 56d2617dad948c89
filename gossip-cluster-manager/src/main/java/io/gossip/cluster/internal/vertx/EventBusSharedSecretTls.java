/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.transport.GossipNode;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.security.ClientTlsHandshake;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/**
 * Protects the connections of Vert.x's clustered event bus with TLS that is derived from the node's shared secret.
 *
 * <p>Vert.x has no extension point for this. The bus creates its client before it calls the cluster manager, and it
 * copies its options through JSON, which allows only static certificates and so no key rotation. This class therefore
 * uses three private fields of the bus. If it cannot access them, the start fails, so that an unprotected bus is never
 * mistaken for a protected one.
 */
public final class EventBusSharedSecretTls {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;

    private final EventBus bus;
    private final ConnectionSecurity security;
    private volatile boolean isEnabled;
    private volatile boolean isServerUnprotected;

    private EventBusSharedSecretTls(Vertx vertx, ConnectionSecurity security) {
        this.bus = vertx.eventBus();
        this.security = security;
    }

    /** Protects a bus that has not started yet, if the node has a shared secret. */
    public static EventBusSharedSecretTls of(Vertx vertx, GossipNode node) {
        EventBusSharedSecretTls tls = new EventBusSharedSecretTls(vertx, node.connectionSecurity());
        if (node.options().getSecretFile() != null && vertx.isClustered()) {
            tls.protect(node.options().getPlain());
        }
        return tls;
    }

    private void protect(PlainDatagrams plain) {
        EventBusOptions options = (EventBusOptions) read("options");
        if (options.isSsl()) {
            logApplicationTls(options);
            return;
        }
        if (plain != PlainDatagrams.REFUSE) {
            LOG.log(
                    Level.WARNING,
                    "The event bus accepts unauthenticated connections, because the setting 'plain' allows plaintext."
                            + " Once all members have the secret and none uses 'send' (change that to 'accept' first),"
                            + " set it to 'refuse'");
        }
        isEnabled = true;
        isServerUnprotected = true;
        write("client", withTls((NetClient) read("client")));
        write("options", new EventBusOptions(options) {
            // This is the only method that the bus always calls between creating its server and listening.
            @Override
            public int getPort() {
                protectServer();
                return super.getPort();
            }
        });
    }

    /** {@return whether the bus uses the shared secret} */
    boolean isEnabled() {
        return isEnabled;
    }

    /** Throws if the bus should be protected but is not. Call it once the bus is listening. */
    public void verify() {
        if (isServerUnprotected) {
            throw cannotProtect(new IllegalStateException("The event bus started to listen before TLS was installed,"
                    + " so this version of Vert.x is not supported" + " with secret-file. Use Vert.x 5.0 to 5.2"));
        }
    }

    private static void logApplicationTls(EventBusOptions options) {
        if (options.getClientAuth() == ClientAuth.REQUIRED) {
            LOG.log(
                    Level.INFO,
                    "The event bus uses the TLS settings of its EventBusOptions instead of the shared secret");
        } else {
            LOG.log(
                    Level.WARNING,
                    "The event bus accepts unauthenticated connections, because its EventBusOptions enable TLS without"
                            + " client authentication. Set clientAuth to REQUIRED, or disable ssl to use the shared secret");
        }
    }

    private void protectServer() {
        if (isServerUnprotected && read("server") instanceof NetServer server) {
            Handler<NetSocket> reader = server.connectHandler();
            server.connectHandler(socket -> reader.handle(security.incoming(socket)));
            isServerUnprotected = false;
        }
    }

    // A proxy, because the interface differs between versions of Vert.x.
    private Object withTls(NetClient client) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            try {
                Object result = method.invoke(client, arguments);
                return method.getName().equals("connect")
                        ? ((Future<?>) result)
                                .compose(socket -> ClientTlsHandshake.perform(security, (NetSocket) socket))
                        : result;
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        };
        return Proxy.newProxyInstance(NetClient.class.getClassLoader(), new Class<?>[] {NetClient.class}, calls);
    }

    private Object read(String name) {
        try {
            return EventBusPrivateFieldAccessor.find(bus, name).get(bus);
        } catch (ReflectiveOperationException | InaccessibleObjectException inaccessible) {
            throw cannotProtect(inaccessible);
        }
    }

    private void write(String name, Object value) {
        try {
            EventBusPrivateFieldAccessor.find(bus, name).set(bus, value);
        } catch (ReflectiveOperationException | IllegalArgumentException inaccessible) {
            throw cannotProtect(inaccessible);
        }
    }

    private static IllegalStateException cannotProtect(Exception cause) {
        return new IllegalStateException(
                "Cannot protect the event bus with the shared secret. Use Vert.x 5.0 to 5.2 and, on the module path, add "
                        + EventBusPrivateFieldAccessor.ADD_OPENS,
                cause);
    }
}
