/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.BusBacklog;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing connections of Vert.x's clustered event bus. Once {@link BusHooks} has handed them over, each socket that the bus
 * asks for is a {@link BusConnection}. Otherwise, Vert.x keeps its own connections.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class BusConnections {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;

    private final Vertx vertx; // the return types of VertxInternal differ between versions
    private final BusBacklog backlog;
    private final Recipients recipients;
    private final StalledMembers stalled;
    private final Drains drains = new Drains();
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

    /** Takes over the connections of a bus that has not started yet. {@code bodies} is null if Vert.x gives no access to them. */
    void takeOver(BusHooks.Holders holders, EventBusOptions options, @Nullable SentBodies bodies, boolean usesSecret) {
        if (bodies == null) {
            backlog.burstsNeed(SentBodies.ADD_OPENS);
        }
        installed = new Client(holders, options, bodies, usesSecret);
    }

    /** {@return views of the members that requests should avoid, the worst choice first} */
    List<Set<String>> avoided() {
        return List.of(
                recipients.silent(), stalled.nodeIds(), drains.nodeIds(), recipients.paused(), recipients.refilling());
    }

    UnreadyConsumers unready() {
        return recipients.unready();
    }

    /** {@return the socket for the bus} Each call of the dialer opens a real one to the same address. */
    Future<NetSocket> connect(Supplier<Future<NetSocket>> dialer) {
        Client client = installed;
        if (client == null) {
            return dialer.get();
        }
        BusConnection connection = new BusConnection(client, newContext(), backlog, client.options, dialer);
        open.add(connection);
        connection.closed().onComplete(closed -> open.remove(connection));
        return connection.open();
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

    /** Completes when the queued messages have been written or have failed. */
    Future<?> shutDown() {
        stalled.close();
        return Future.join(open.stream().map(BusConnection::shutDown).toList());
    }

    /** Makes the next message to a member open a new connection. The old one delivers what it still can. */
    public void reconnect(String nodeId) {
        stalled.remove(nodeId);
        open.stream().filter(connection -> connection.member().equals(nodeId)).forEach(BusConnection::reconnect);
    }

    /** Lets the drains proceed. Call it once the {@link Recipients} know of the change that has caused a {@link #reconnect}. */
    public void reviewDrains() {
        if (!drains.nodeIds().isEmpty()) {
            open.forEach(BusConnection::reviewDrain);
        }
    }

    /**
     * Makes the next message to a member look up its address again. Call it before Vert.x learns that the lookup has failed. Vert.x 5.0.0
     * to 5.0.5 would keep the holder, and queue all later messages in it.
     */
    public void lookupFailed(String nodeId) {
        Client client = installed;
        if (client != null) {
            Object holder = client.holders.byMember().get(nodeId);
            // The lookup may have been one of the application.
            if (holder != null && open.stream().noneMatch(connection -> connection.serves(holder))) {
                client.forget(nodeId, holder);
            }
        }
    }

    private synchronized void warn(String subject, String line) {
        warnings.log(Level.WARNING, subject, () -> line);
    }

    /** What a connection needs of the bus. A <em>holder</em> is Vert.x's own object for a connection. */
    final class Client {
        private final BusHooks.Holders holders;
        private final EventBusOptions options;
        private final @Nullable SentBodies bodies;
        private final boolean usesSecret;

        private Client(
                BusHooks.Holders holders, EventBusOptions options, @Nullable SentBodies bodies, boolean usesSecret) {
            this.holders = holders;
            this.options = options;
            this.bodies = bodies;
            this.usesSecret = usesSecret;
        }

        /** {@return the Vert.x node id of the member that a holder sends to} */
        String memberOf(Object holder) {
            try {
                return holders.memberOf(holder);
            } catch (IllegalAccessException | IllegalArgumentException unsupported) {
                warn(
                        "holder",
                        "Cannot replace stale event bus connections. Use Vert.x 5.0 to 5.2. Cause: " + unsupported);
                return BusConnection.UNKNOWN_MEMBER;
            }
        }

        /** Makes the bus create another holder for the next message. Threads that already have this one can still use it. */
        void forget(String member, Object holder) {
            holders.byMember().remove(member, holder);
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

        Drains drains() {
            return drains;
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
