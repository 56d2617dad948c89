/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.inprocess.UpdateSource;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the snapshot of the local node, which may be deployed after the HTTP interface and may stop before it.
 *
 * <p>Reading the snapshot does not involve the node. The seed nodes and the protocol version are not published, so the
 * tracker queries the node for them, at most once per interval.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class LocalNodeViewTracker {
    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final CachedNodeQuery<NodeStatus> statuses;
    private final List<LocalNodeViewListener> listeners = new ArrayList<>();
    private @Nullable ClusterView view;
    private ProtocolVersion protocolVersion = ProtocolVersion.V0;
    private List<GossipAddress> seedAddresses = List.of();
    private String unavailableReason;
    private boolean closed;

    public LocalNodeViewTracker(
            Vertx vertx, String addressPrefix, GossipService service, Duration interval, LongSupplier nanoTime) {
        this.vertx = vertx;
        addresses = new GossipAddresses(addressPrefix);
        unavailableReason = "the node is starting; retry shortly, and if this persists check that a GossipVerticle"
                + " with the address prefix '" + addressPrefix + "' is deployed";
        statuses = new CachedNodeQuery<>(() -> service.status().onSuccess(this::updateSettings), interval, nanoTime);
    }

    /** Adds a listener. Must be called before {@link #start()}. */
    public LocalNodeViewTracker addListener(LocalNodeViewListener listener) {
        listeners.add(listener);
        return this;
    }

    /** Sets the minimum time between two queries of the node. */
    public void interval(Duration interval) {
        statuses.setMaxAge(interval);
    }

    /** Starts tracking the current or a future node. If a node is running, completes when its snapshot is available. */
    public Future<Void> start() {
        Future<Void> following = follow();
        return VertxLocalMemberRegistry.latest(vertx, addresses).isPresent() ? following : Future.succeededFuture();
    }

    /**
     * Returns the latest snapshot.
     *
     * @throws HttpProblemException 503 if no node is running
     */
    public ClusterPicture current() {
        return currentUpdate().picture();
    }

    /** Like {@link #current}, but also tells which members are ready. */
    public SnapshotUpdate currentUpdate() {
        ClusterView tracked = view;
        if (tracked != null && VertxLocalMemberRegistry.latest(vertx, addresses).isEmpty()) {
            onNodeStopped(tracked);
            tracked = null;
        }
        if (tracked == null) {
            throw new HttpProblemException(503, unavailableReason);
        }
        return ((UpdateSource) tracked).currentUpdate();
    }

    /**
     * Refreshes {@link #protocolVersion} and {@link #seedAddresses} if they are older than the interval, and then
     * returns the latest snapshot.
     */
    public Future<ClusterPicture> refreshSettings() {
        try {
            current();
        } catch (HttpProblemException absent) {
            return Future.failedFuture(absent);
        }
        return statuses.get().transform(result -> {
            ClusterPicture picture = current(); // throws the reason if the node has stopped meanwhile
            return result.succeeded() ? Future.succeededFuture(picture) : Future.failedFuture(result.cause());
        });
    }

    /** Returns this member as of the latest snapshot, if there is one. */
    public Optional<MemberPicture> self() {
        return Optional.ofNullable(view).map(ClusterView::current).flatMap(picture -> picture.member(picture.self()));
    }

    /** Returns the generation of the node, if one is running. */
    Optional<Long> generation() {
        return Optional.ofNullable(view).map(tracked -> tracked.current().self().generation());
    }

    /** Returns the protocol version in which the node starts handshakes, as of the last query. */
    public ProtocolVersion protocolVersion() {
        return protocolVersion;
    }

    /** Returns the addresses of the seed nodes, as of the last query. */
    public List<GossipAddress> seedAddresses() {
        return seedAddresses;
    }

    /** Discards the cached settings, because the node was reconfigured. */
    public void invalidateSettings() {
        statuses.invalidate();
    }

    /** Stops tracking. Later reads fail with the given reason. */
    public Future<Void> close(String reason) {
        closed = true;
        unavailableReason = reason;
        ClusterView tracked = view;
        view = null;
        return tracked == null ? Future.succeededFuture() : tracked.close();
    }

    private void updateSettings(NodeStatus status) {
        boolean same = status.protocolVersion() == protocolVersion
                && status.seedAddresses().equals(seedAddresses);
        protocolVersion = status.protocolVersion();
        seedAddresses = status.seedAddresses();
        if (!same) {
            listeners.forEach(LocalNodeViewListener::onSettingsChanged);
        }
    }

    private void onNodeStopped(ClusterView stopped) {
        unavailableReason =
                "the node is not running, because it has stopped or left; restart it, or use another member";
        view = null;
        statuses.invalidate();
        listeners.forEach(listener -> listener.onNodeLost(unavailableReason));
        stopped.close().onComplete(done -> follow());
    }

    private Future<Void> follow() {
        return ClusterView.follow(vertx, addresses.prefix()).compose(this::adopt);
    }

    private Future<Void> adopt(ClusterView followed) {
        if (closed) {
            return followed.close();
        }
        view = followed;
        followed.onPublication(publication -> listeners.forEach(listener -> listener.onPublication(publication)));
        followed.onReset(picture -> listeners.forEach(listener -> listener.onSnapshot(picture)));
        ((UpdateSource) followed).onEachUpdate(update -> {
            if (update.publication() == null) {
                listeners.forEach(LocalNodeViewListener::onKeysSettled);
            }
        });
        listeners.forEach(listener -> listener.onSnapshot(followed.current()));
        return Future.succeededFuture();
    }
}
