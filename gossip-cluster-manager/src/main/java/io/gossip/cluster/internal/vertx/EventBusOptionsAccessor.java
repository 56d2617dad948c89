/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.netty.util.NetUtil;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Reads the host and sets the port and keep-alive in the {@link EventBusOptions} of Vert.x's event bus. Vert.x does not show a cluster
 * manager these options, so this class uses a private field of the bus.
 */
public final class EventBusOptionsAccessor {
    private EventBusOptionsAccessor() {}

    /** {@return the host that gossip should follow ({@code -cluster-host}); null if there is none, or it cannot be read} */
    public static @Nullable String clusterHost(Vertx vertx) {
        EventBusOptions options;
        try {
            options = (EventBusOptions) optionsField(vertx).get(vertx.eventBus());
        } catch (ReflectiveOperationException | InaccessibleObjectException inaccessible) {
            return null; // the routing table then decides, and the startup log line shows the result
        }
        String host = options.getHost();
        boolean isBehindProxy = host != null && options.getClusterPublicHost() != null && isLoopback(host);
        return isBehindProxy ? null : host;
    }

    /** Makes a bus that has not started yet listen on a port, unless its own options name one. 0 changes nothing. */
    public static void usePort(Vertx vertx, int port) {
        if (port == 0 || !vertx.isClustered()) {
            return;
        }
        try {
            Field field = optionsField(vertx);
            EventBusOptions options = (EventBusOptions) field.get(vertx.eventBus());
            if (options.getPort() == 0) {
                // A copy, because the application may use its options for several instances.
                field.set(vertx.eventBus(), new EventBusOptions(options).setPort(port));
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException inaccessible) {
            throw new IllegalStateException(
                    "Cannot apply bus-port, because the options of the event bus are not accessible."
                            + " Remove bus-port and call EventBusOptions.setPort instead."
                            + " To keep bus-port on the module path, start the JVM with "
                            + EventBusPrivateFieldAccessor.ADD_OPENS,
                    inaccessible);
        }
    }

    /**
     * Enables TCP keep-alive on the server of a bus that has not started yet. The server only answers pings, so it would never notice
     * that a sender's host has vanished. An idle timeout would also discard the messages of a sender that is merely paused.
     */
    public static void useKeepAlive(Vertx vertx) {
        try {
            Field field = optionsField(vertx);
            EventBusOptions options = (EventBusOptions) field.get(vertx.eventBus());
            field.set(vertx.eventBus(), new EventBusOptions(options).setTcpKeepAlive(true));
        } catch (ReflectiveOperationException | InaccessibleObjectException inaccessible) {
            // The bus is not clustered, or BusConnections warns about the same cause.
        }
    }

    private static boolean isLoopback(String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return host.equals("localhost") || (literal != null && literal.isLoopbackAddress());
    }

    private static Field optionsField(Vertx vertx) throws NoSuchFieldException {
        return EventBusPrivateFieldAccessor.find(vertx.eventBus(), "options");
    }
}
