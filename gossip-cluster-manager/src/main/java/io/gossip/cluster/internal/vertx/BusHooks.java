/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The one owner of the patches to Vert.x's clustered event bus. The cluster manager SPI offers no hooks, so this class replaces three
 * private fields of the bus before it starts. Each is written at most once, so that no patch can discard another:
 *
 * <ul>
 *   <li>{@code options} gets a copy with the port, keep-alive, and the hook for the server's TLS.
 *   <li>{@code client} gets a proxy that passes a dialer, which includes TLS, to {@link BusConnections}. Every outgoing socket comes from
 *       that dialer, also those of a {@link PatientDialer}, a {@link SpareSocket} and {@link StalledMembers}.
 *   <li>{@code nodeSelector} gets an {@link AvoidingSelector}.
 * </ul>
 *
 * <p>A patch fails if Vert.x lacks the field, if its package is not open, or if the JVM refuses to write a final field. The start then fails
 * if TLS or the port depends on the patch, so that an unprotected or unreachable bus is never taken for a working one. Otherwise, the bus
 * runs without it.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class BusHooks {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;
    private static final String ADD_OPENS =
            "--add-opens io.vertx.core/io.vertx.core.eventbus.impl.clustered=io.gossip.cluster";

    /** Reads and writes the private final fields of the bus, as {@link Field} does. */
    public interface FieldAccess {
        void write(Field field, Object owner, Object value) throws IllegalAccessException;

        default Object read(Field field, Object owner) throws IllegalAccessException {
            return field.get(owner);
        }
    }

    private final Vertx vertx;
    private final FieldAccess access;

    /** The TLS that the server needs, and does not have yet. */
    private volatile @Nullable ConnectionSecurity pendingTls;

    /** Whether the bus may listen at a host that the member has not admitted, because its options cannot be read. */
    private volatile boolean isHostUnknown;

    public BusHooks(Vertx vertx) {
        this(vertx, (field, owner, value) -> field.set(owner, value));
    }

    public BusHooks(Vertx vertx, FieldAccess access) {
        this.vertx = vertx;
        this.access = access;
    }

    /** {@return the host that gossip should follow ({@code -cluster-host}); null if there is none, or it cannot be read} */
    public @Nullable String clusterHost() {
        EventBusOptions options;
        try {
            options = options();
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            return null; // the routing table then decides, and the startup log line shows the result
        }
        String host = options.getHost();
        boolean isBehindProxy = host != null && options.getClusterPublicHost() != null && isLoopback(host);
        return isBehindProxy ? null : host;
    }

    private static boolean isLoopback(String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return host.equals("localhost") || (literal != null && literal.isLoopbackAddress());
    }

    /** Checks the application's TLS before the bus listens. Without access to the options, {@link #admitAnnounced} decides. */
    public Future<Void> admit(GossipNode node) {
        EventBusOptions options;
        try {
            options = options();
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            isHostUnknown = vertx.isClustered();
            return Future.succeededFuture();
        }
        return BusTls.admit(node, options);
    }

    /** {@return the host of gossip, for a bus that has none of its own} The member has admitted it already. */
    public String followGossip(GossipNode node) {
        isHostUnknown = false;
        return node.listenAddress().host();
    }

    /**
     * Checks a bus with an unknown host by the one that Vert.x announces for it. The port is open by then, but the application
     * does not have its Vert.x instance yet, so the bus has no consumers.
     */
    public Future<Void> admitAnnounced(GossipNode node, String host) {
        return isHostUnknown ? NodeInternals.of(node).admit("The event bus", host) : Future.succeededFuture();
    }

    /**
     * Patches a bus that has not started yet.
     *
     * @param needsAvoidance whether a setting depends on the result, so that its lack deserves a warning of its own
     * @return whether requests avoid silent, stalled and paused members, and those whose offers are not ready
     * @throws IllegalStateException if the shared secret or {@code bus-port} cannot be applied
     */
    public boolean install(GossipNode node, BusConnections connections, boolean needsAvoidance) {
        if (!vertx.isClustered()) {
            return false;
        }
        ConnectionSecurity tls = tls(node);
        pendingTls = tls;
        patchOptions(node.options().getBusPort(), tls);
        boolean hasClient = patchClient(connections, tls);
        return patchSelector(
                connections, needsAvoidance && hasClient); // Both fail for one cause, which gets one warning.
    }

    /** Throws if the bus should be protected but is not. Call it once the bus is listening. */
    public void verify() {
        if (pendingTls != null) {
            throw cannotProtect(new IllegalStateException("The event bus started to listen before TLS was installed,"
                    + " so this version of Vert.x is not supported with secret-file. Use Vert.x 5.0 to 5.2"));
        }
    }

    private @Nullable ConnectionSecurity tls(GossipNode node) {
        try {
            return NodeSettings.of(node.options()).hasSecret() ? BusTls.choose(node, options()) : null;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            throw cannotProtect(inaccessible);
        }
    }

    private void patchOptions(int port, @Nullable ConnectionSecurity tls) {
        boolean needsPort = port != 0;
        try {
            EventBusOptions own = options();
            needsPort &= own.getPort() == 0;
            // The server only answers pings, so without keep-alive it would never notice that a sender's host has
            // vanished. An idle timeout would also discard the messages of a sender that is merely paused.
            EventBusOptions copy = new HookedOptions(own).setTcpKeepAlive(true);
            write("options", needsPort ? copy.setPort(port) : copy);
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            if (tls != null) {
                throw cannotProtect(inaccessible);
            }
            if (needsPort) {
                throw new IllegalStateException(
                        "Cannot apply bus-port, because the options of the event bus cannot be changed. "
                                + remedy(inaccessible)
                                + ". Or remove bus-port and call EventBusOptions.setPort instead",
                        inaccessible);
            }
            // Only keep-alive is lost, and the patch of the client warns about the same cause.
        }
    }

    /** A copy, because the application may use its options for several instances. */
    private final class HookedOptions extends EventBusOptions {
        HookedOptions(EventBusOptions own) {
            super(own);
        }

        /** This is the only method that the bus always calls between creating its server and listening. */
        @Override
        public int getPort() {
            beforeListen();
            return super.getPort();
        }
    }

    private void beforeListen() {
        ConnectionSecurity tls = pendingTls;
        try {
            if (tls != null && read("server") instanceof NetServer server) {
                Handler<NetSocket> reader = server.connectHandler();
                server.connectHandler(socket -> reader.handle(tls.incoming(socket)));
                pendingTls = null;
            }
        } catch (ReflectiveOperationException inaccessible) {
            throw cannotProtect(inaccessible);
        }
    }

    /** TLS needs only the field {@code client}, so it does not depend on the further fields that the connections need. */
    private boolean patchClient(BusConnections connections, @Nullable ConnectionSecurity tls) {
        boolean needsTls = tls != null;
        try {
            write("client", BusClient.wrap((NetClient) read("client"), tls, connections));
            needsTls = false;
            connections.takeOver(holders(), options(), SentBodies.of(vertx.eventBus()), tls != null);
            return true;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            if (needsTls) {
                throw cannotProtect(inaccessible);
            }
            LOG.log(
                    Level.WARNING,
                    "Cannot replace stale event bus connections or apply max-bus-queue-bytes, so the bus recovers slowly from"
                            + " network faults, a paused member can miss publications, and a member that does not read can"
                            + " exhaust the heap of this one. " + remedy(inaccessible) + ". Cause: " + inaccessible);
            return false;
        }
    }

    /** Vert.x's own objects for its outgoing connections, by Vert.x node id. */
    record Holders(Map<?, ?> byMember, Field member) {
        String memberOf(Object holder) throws IllegalAccessException {
            return (String) member.get(holder);
        }
    }

    private Holders holders() throws ReflectiveOperationException {
        Class<?> bus = vertx.eventBus().getClass();
        Class<?> holder = Class.forName(bus.getPackageName() + ".OutboundConnection", false, bus.getClassLoader());
        return new Holders((Map<?, ?>) read("outboundConnections"), field(holder, "remoteNodeId"));
    }

    private boolean patchSelector(BusConnections connections, boolean isNeeded) {
        try {
            Class<?> type = field(vertx.eventBus().getClass(), "nodeSelector").getType();
            write(
                    "nodeSelector",
                    AvoidingSelector.wrap(type, read("nodeSelector"), connections.avoided(), connections.unready()));
            return true;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            LOG.log(
                    isNeeded ? Level.WARNING : Level.DEBUG,
                    "Cannot apply pause-timeout or keep-messages to the event bus, so a paused member gets requests for some seconds, and then"
                            + " misses publications. " + remedy(inaccessible) + ". Cause: " + inaccessible);
            return false;
        }
    }

    private EventBusOptions options() throws ReflectiveOperationException {
        return (EventBusOptions) read("options");
    }

    private Object read(String name) throws ReflectiveOperationException {
        return access.read(field(vertx.eventBus().getClass(), name), vertx.eventBus());
    }

    private void write(String name, Object value) throws ReflectiveOperationException {
        access.write(field(vertx.eventBus().getClass(), name), vertx.eventBus(), value);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException cannotProtect(Exception cause) {
        return new IllegalStateException(
                "Cannot protect the event bus with the shared secret. " + remedy(cause), cause);
    }

    private static String remedy(Exception cause) {
        if (cause instanceof IllegalAccessException) { // an accessible field has no other reason for it
            Module own = BusHooks.class.getModule();
            return "The JVM refuses to write a final field of Vert.x. Start it with --enable-final-field-mutation="
                    + (own.isNamed() ? own.getName() : "ALL-UNNAMED");
        }
        return "Use Vert.x 5.0 to 5.2 and, on the module path, add " + ADD_OPENS;
    }
}
