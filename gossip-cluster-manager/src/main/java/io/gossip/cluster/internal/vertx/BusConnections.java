/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.BusBacklog;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing connections of Vert.x's clustered event bus. Vert.x has no API for them, so this class replaces the client of the bus with
 * one whose sockets are {@link BusConnection}s. If that fails, it logs one warning and Vert.x keeps its own connections.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class BusConnections {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;

    private final Vertx vertx; // the return types of VertxInternal differ between versions
    private final BusBacklog backlog;
    private final Recipients recipients;
    private final StalledMembers stalled;
    private final RateLimitedLog warnings;
    private final List<BusConnection> open = new CopyOnWriteArrayList<>();
    private volatile @Nullable Client installed;

    public BusConnections(Vertx vertx, BusBacklog backlog, Recipients recipients) {
        this.vertx = vertx;
        this.backlog = backlog;
        this.recipients = recipients;
        this.stalled = new StalledMembers(recipients);
        this.warnings = new RateLimitedLog(LOG, Environment.of(vertx)::nanoTime, TimeUnit.SECONDS.toNanos(10));
    }

    /** {@return the connections that a cluster manager has attached to its node} */
    public static BusConnections of(GossipNode node) {
        return NodeInternals.of(node).extension(BusConnections.class).orElseThrow();
    }

    /** Takes over the connections of a bus that has not started yet. */
    public void install(EventBusSharedSecretTls tls) {
        if (!vertx.isClustered()) {
            return;
        }
        EventBus bus = vertx.eventBus();
        try {
            Field field = EventBusPrivateFieldAccessor.find(bus, "client");
            Client client = new Client(bus, (NetClient) field.get(bus), tls.isEnabled());
            // A proxy, because the interface differs between versions of Vert.x.
            field.set(
                    bus,
                    Proxy.newProxyInstance(
                            NetClient.class.getClassLoader(),
                            new Class<?>[] {NetClient.class},
                            (proxy, method, arguments) -> client.invoke(method, arguments)));
            installed = client;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            LOG.log(
                    Level.WARNING,
                    "Cannot replace stale event bus connections or apply max-bus-queue-bytes, so the bus recovers slowly from"
                            + " network faults, and a member that does not read can exhaust the heap of this one."
                            + " Use Vert.x 5.0 to 5.2 and, on the module path, add "
                            + EventBusPrivateFieldAccessor.ADD_OPENS + ". Cause: " + inaccessible);
        }
    }

    /**
     * Makes the requests of a bus that has not started yet avoid silent, stalled and paused members.
     *
     * @param isRequired whether a setting depends on it. Otherwise, the warning of {@link #install} suffices.
     * @return whether that is possible
     */
    public boolean avoidUnresponsive(boolean isRequired) {
        if (!vertx.isClustered()) {
            return false;
        }
        try {
            AvoidingSelector.install(
                    vertx.eventBus(), List.of(recipients.silent(), stalled.nodeIds(), recipients.paused()));
            return true;
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            LOG.log(
                    isRequired ? Level.WARNING : Level.DEBUG,
                    "Cannot apply pause-timeout or keep-messages to the event bus, so a paused member gets requests for some seconds, and then"
                            + " misses publications. Use Vert.x 5.0 to 5.2 and, on the module path, add "
                            + EventBusPrivateFieldAccessor.ADD_OPENS + ". Cause: " + inaccessible);
            return false;
        }
    }

    /** Makes the next message to a member open a new connection. The old one delivers what it still can. */
    public void reconnect(String nodeId) {
        stalled.remove(nodeId);
        open.stream().filter(connection -> connection.member().equals(nodeId)).forEach(BusConnection::reconnect);
    }

    /**
     * Makes the next message to a member look up its address again. Call it before Vert.x learns that the lookup has failed. Vert.x 5.0.0
     * to 5.0.5 would keep the holder, and queue all later messages in it.
     */
    public void lookupFailed(String nodeId) {
        Client client = installed;
        if (client != null) {
            Object holder = client.holders.get(nodeId);
            // The lookup may have been one of the application.
            if (holder != null && open.stream().noneMatch(connection -> connection.serves(holder))) {
                client.forget(nodeId, holder);
            }
        }
    }

    private synchronized void warn(String subject, String line) {
        warnings.log(Level.WARNING, subject, () -> line);
    }

    /** The client that the bus sees. A <em>holder</em> is Vert.x's own object for a connection. */
    final class Client {
        private final NetClient delegate;
        private final boolean usesSecret;
        private final Map<?, ?> holders;
        private final Field memberOfHolder;
        private final EventBusOptions options;
        private final @Nullable SentBodies bodies;

        private Client(EventBus bus, NetClient delegate, boolean usesSecret) throws ReflectiveOperationException {
            this.delegate = delegate;
            this.usesSecret = usesSecret;
            holders = (Map<?, ?>) EventBusPrivateFieldAccessor.find(bus, "outboundConnections")
                    .get(bus);
            options = (EventBusOptions)
                    EventBusPrivateFieldAccessor.find(bus, "options").get(bus);
            Class<?> type = bus.getClass();
            memberOfHolder = Class.forName(type.getPackageName() + ".OutboundConnection", false, type.getClassLoader())
                    .getDeclaredField("remoteNodeId");
            memberOfHolder.setAccessible(true);
            bodies = SentBodies.of(bus);
            if (bodies == null) {
                backlog.burstsNeed(SentBodies.ADD_OPENS);
            }
        }

        private Object invoke(Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("connect")) {
                BusConnection connection =
                        new BusConnection(this, newContext(), backlog, options, () -> dial(method, arguments));
                open.add(connection);
                connection.closed().onComplete(closed -> open.remove(connection));
                return connection.open();
            }
            if (method.getName().equals("close")) {
                stalled.close();
                return Future.join(open.stream().map(BusConnection::shutDown).toList())
                        .transform(drained -> delegate.close());
            }
            try {
                return method.invoke(delegate, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        }

        /** On the sender's event loop, which saves it a thread switch, but not of its verticle, whose end would cancel the pings. */
        private ContextInternal newContext() {
            return ((VertxInternal) vertx)
                    .contextBuilder()
                    .withThreadingModel(ThreadingModel.EVENT_LOOP)
                    .withEventLoop(((ContextInternal) vertx.getOrCreateContext()).nettyEventLoop())
                    .withCloseFuture(new CloseFuture())
                    .build();
        }

        private Future<NetSocket> dial(Method connect, Object[] arguments) {
            try {
                return ((Future<?>) connect.invoke(delegate, arguments)).map(NetSocket.class::cast);
            } catch (InvocationTargetException thrown) {
                return Future.failedFuture(thrown.getTargetException());
            } catch (IllegalAccessException inaccessible) {
                return Future.failedFuture(inaccessible);
            }
        }

        /** {@return the Vert.x node id of the member that a holder sends to} */
        String memberOf(Object holder) {
            try {
                return (String) memberOfHolder.get(holder);
            } catch (IllegalAccessException | IllegalArgumentException unsupported) {
                warn(
                        "holder",
                        "Cannot replace stale event bus connections. Use Vert.x 5.0 to 5.2. Cause: " + unsupported);
                return BusConnection.UNKNOWN_MEMBER;
            }
        }

        /** Makes the bus create another holder for the next message. Threads that already have this one can still use it. */
        void forget(String member, Object holder) {
            holders.remove(member, holder);
        }

        /** {@return whether a long queue keeps only frames} Otherwise, the heap has no room for bursts beyond the limit. */
        boolean dropsBodies() {
            return bodies != null;
        }

        void dropBody(Promise<?> write) throws ReflectiveOperationException {
            if (bodies != null) {
                bodies.drop(write);
            }
        }

        Recipients recipients() {
            return recipients;
        }

        StalledMembers stalled() {
            return stalled;
        }

        void logConnectFailure(String member, Throwable cause) {
            if (!usesSecret || !(cause instanceof SSLException)) { // the node has already logged those
                warn(
                        "connect",
                        "Cannot connect to the event bus of member " + ErrorTextSanitizer.oneLine(member) + ": "
                                + ErrorTextSanitizer.oneLine(cause)
                                + ". Check that it is running, that its bus-port is reachable,"
                                + " and that it has the same secret-file and EventBusOptions");
            }
        }

        void logAbort(String line) {
            warn("abort", ErrorTextSanitizer.oneLine(line));
        }
    }
}
