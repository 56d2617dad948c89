/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.maps.LocalReplicaMapAccess;
import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.cluster.internal.status.ControlKeyWriter;
import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.lifecycle.Patience;
import io.gossip.common.internal.status.GroupPort;
import io.gossip.common.internal.status.Ports;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hands over the Raft vote and the map entries when the process exits. Shutdown hooks run concurrently, and those of the application
 * may still need the cluster. So the member only <i>drains</i>: it closes nothing, keeps its locks, consumers and singletons, and
 * accepts writes. An ordinary close may begin at any time, and has a time limit of its own.
 *
 * <p>The member first tells the others that it is nobody's heir, so that members that all exit do not wait for each other. The
 * handovers use the messages of a close.
 *
 * <p>A member that is still starting leaves instead. Its application has no Vert.x to close, and may have a hook that waits for the
 * start, which a hold would block for ever.
 *
 * <p><b>Threads:</b> every step runs on the node's event loop, because {@code System.exit} may block any of the application's.
 */
public final class ExitHandover {
    private static final NodeLocal<AtomicReference<@Nullable ExitHandover>> INSTALLED =
            new NodeLocal<>(AtomicReference::new);

    /** In real time. It matters only if the node's event loop hangs. */
    private static final Duration LIMIT =
            Duration.ofMillis(Patience.TIMEOUT_MILLIS).plusSeconds(5);

    /** The handover goes on without the acknowledgement, and gossip still delivers the key. */
    private static final Duration ACKNOWLEDGEMENT_TIMEOUT = Duration.ofSeconds(1);

    private final Thread nodeThread = Thread.currentThread();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Context context;
    private final GossipNode node;
    private final MapReplicationRuntime maps;
    private final LocalReplicaMapAccess mapOperations;
    private final ControlKeyWriter keys;
    private final ClusterManagerStatusRecorder statusRecorder;

    ExitHandover(
            Context context,
            GossipNode node,
            MapReplicationRuntime maps,
            LocalReplicaMapAccess mapOperations,
            ControlKeyWriter keys,
            ClusterManagerStatusRecorder statusRecorder) {
        this.context = context;
        this.node = node;
        this.maps = maps;
        this.mapOperations = mapOperations;
        this.keys = keys;
        this.statusRecorder = statusRecorder;
    }

    /** {@return the installed hook of a node} A simulated process has no shutdown hooks, and runs it by itself. */
    public static Optional<ExitHandover> of(GossipNode node) {
        return Optional.ofNullable(NodeInternals.of(node).local(INSTALLED).get());
    }

    /** Installs the hook until the node ends. */
    void install() {
        NodeInternals.of(node).local(INSTALLED).set(this);
        Runnable remove = Environment.of(context.owner())
                .onExit(
                        () -> nodeThread.equals(Thread.currentThread())
                                ? CompletableFuture.completedFuture(null)
                                : run(),
                        LIMIT);
        node.termination().onComplete(ended -> {
            remove.run();
            done.complete(null);
        });
    }

    /** Begins to drain, from any thread; {@return completes when the process may end} The handovers log their failures. */
    public CompletableFuture<Void> run() {
        try {
            context.runOnContext(now -> (ClusteredVertxMarker.isStarting(context.owner()) ? node.close() : drain())
                    .onComplete(ended -> done.complete(null)));
        } catch (RejectedExecutionException closed) {
            done.complete(null);
        }
        return done;
    }

    private Future<Void> drain() {
        return node.withState(this::announce)
                .compose(known -> known)
                .transform(known -> handOver())
                .eventually(() -> node.withState(access -> {
                    reportWaitingWrites();
                    return true;
                }));
    }

    /** The process ends before their futures can fail, unless a close has begun. */
    private void reportWaitingWrites() {
        int writes = mapOperations.waitingWrites();
        if (writes > 0 && !NodeInternals.of(node).members().self().announces(EventBusReservedKeys.CLOSING)) {
            ClusterManagerStatusRecorder.LOG.log(
                    Level.WARNING,
                    "This member exits while writes to maps or sessions still wait (" + writes
                            + "). The end of the process drops those that are not confirmed by then. Wait for your"
                            + " writes before you exit");
        }
    }

    private Future<Set<NodeIdentity>> announce(ClusterAccess access) {
        Set<NodeIdentity> peers = maps.others().stream()
                .filter(GossipedReplicationPeerInfo::isPresent)
                .map(GossipedReplicationPeerInfo::identity)
                .collect(Collectors.toSet());
        long version = keys.set(access, Patience.DRAINING_KEY, Optional.of(""));
        // An empty set would stand for all live members.
        return peers.isEmpty()
                ? Future.succeededFuture(peers)
                : node.awaitKnown(version, peers, ACKNOWLEDGEMENT_TIMEOUT);
    }

    private Future<Void> handOver() {
        return Future.join(
                        Ports.group(node).map(GroupPort::drain).orElseGet(Future::succeededFuture),
                        LeaveMapHandoverBarrier.await(
                                context,
                                node,
                                maps,
                                statusRecorder,
                                maps.replica().runningMillis(),
                                false))
                .mapEmpty();
    }
}
