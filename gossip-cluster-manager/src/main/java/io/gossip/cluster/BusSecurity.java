/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.transport.GossipNode;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.security.TlsHandshake;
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
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Puts the connections of Vert.x's clustered event bus under the secret of the node.
 *
 * <p>Vert.x has no place for that: the bus makes its client before a cluster manager is asked anything, and passes its options
 * through JSON, which leaves only certificates that never change. So this class reaches into three private fields
 * of the bus. Where it cannot, the start fails: nobody shall take an open bus for a closed one.
 */
final class BusSecurity {
    private static final Logger LOG = Loggers.of(GossipClusterManager.class);

    private final RateLimitedLog warnings = new RateLimitedLog(LOG, System::nanoTime, TimeUnit.MINUTES.toNanos(1));
    private final Vertx vertx;
    private final EventBus bus;
    private final ConnectionSecurity security;
    private volatile boolean isServerOpen;

    private BusSecurity(Vertx vertx, ConnectionSecurity security) {
        this.vertx = vertx;
        this.bus = vertx.eventBus();
        this.security = security;
    }

    /** Protects a bus that has not started yet, if the node has a secret. */
    static BusSecurity of(Vertx vertx, GossipNode node) {
        BusSecurity made = new BusSecurity(vertx, node.connectionSecurity());
        if (node.options().getSecretFile() != null && vertx.isClustered()) {
            made.protect(node.options().getPlain());
        }
        return made;
    }

    private void protect(PlainDatagrams plain) {
        EventBusOptions options = (EventBusOptions) read("options");
        if (options.isSsl()) {
            tellOfOwnTls(options);
            return;
        }
        if (plain != PlainDatagrams.REFUSE) {
            LOG.log(
                    Level.WARNING,
                    "the event bus is open to strangers: it takes plain connections until plain is 'refuse'");
        }
        isServerOpen = true;
        write("client", guarded((NetClient) read("client")));
        write("options", new EventBusOptions(options) {
            // The one thing that the bus always asks for between making its server and listening.
            @Override
            public int getPort() {
                guardServer();
                return super.getPort();
            }
        });
    }

    /** When the bus listens; throws if it does so unprotected. */
    void verify() {
        if (isServerOpen) {
            throw unreachable(new IllegalStateException("it listens already"));
        }
    }

    private static void tellOfOwnTls(EventBusOptions options) {
        if (options.getClientAuth() == ClientAuth.REQUIRED) {
            LOG.log(Level.INFO, "the event bus has TLS by its EventBusOptions, not by the secret");
        } else {
            LOG.log(
                    Level.WARNING,
                    "the event bus is open to strangers: its EventBusOptions have TLS without clientAuth REQUIRED;"
                            + " set that, or leave ssl off to have the secret close it");
        }
    }

    private void guardServer() {
        if (isServerOpen && read("server") instanceof NetServer server) {
            Handler<NetSocket> reader = server.connectHandler();
            server.connectHandler(socket -> reader.handle(security.incoming(socket)));
            isServerOpen = false;
        }
    }

    // A proxy, for the interface has other methods in each version of Vert.x.
    private Object guarded(NetClient client) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            try {
                Object result = method.invoke(client, arguments);
                return method.getName().equals("connect")
                        ? ((Future<?>) result).compose(socket -> secured((NetSocket) socket))
                        : result;
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        };
        return Proxy.newProxyInstance(NetClient.class.getClassLoader(), new Class<?>[] {NetClient.class}, calls);
    }

    private Future<NetSocket> secured(NetSocket socket) {
        return TlsHandshake.perform(security, socket).otherwise(failure -> {
            if (!(failure instanceof SSLException)) { // the node has logged those
                warn("The TLS handshake of the event bus with " + socket.remoteAddress() + " failed: "
                        + ErrorText.oneLine(failure));
            }
            return FailedSocket.of(vertx, socket, failure);
        });
    }

    private synchronized void warn(String line) {
        warnings.log(Level.WARNING, this, () -> line);
    }

    private Object read(String name) {
        try {
            return field(name).get(bus);
        } catch (ReflectiveOperationException | InaccessibleObjectException refused) {
            throw unreachable(refused);
        }
    }

    private void write(String name, Object value) {
        try {
            field(name).set(bus, value);
        } catch (ReflectiveOperationException | IllegalArgumentException refused) {
            throw unreachable(refused);
        }
    }

    private Field field(String name) throws NoSuchFieldException {
        Field field = bus.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException unreachable(Exception cause) {
        return new IllegalStateException(
                "the secret cannot close the event bus: that takes Vert.x 5.0 to 5.2, and on the module path"
                        + " --add-opens io.vertx.core/io.vertx.core.eventbus.impl.clustered=io.gossip.cluster",
                cause);
    }
}
