/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.internal.local.LocalMember;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.web.internal.routing.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The picture of the node, for as long as there is a node: it may be deployed later than its web interface, and go earlier.
 *
 * <p>No publication tells of seed nodes and protocol version. So readers of these ask the node, all together at most once per
 * interval; readers of the picture ask nobody.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class SnapshotTracker {
    private static final System.Logger LOGGER = Loggers.of(SnapshotTracker.class);

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final CachedQuery<NodeStatus> statuses;
    private final List<SnapshotListener> followers = new ArrayList<>();
    private @Nullable ClusterView view;
    private ProtocolVersion protocolVersion = ProtocolVersion.V0;
    private List<GossipAddress> seedAddresses = List.of();
    private String absence = "the node is starting";
    private boolean closed;

    public SnapshotTracker(
            Vertx vertx, String addressPrefix, GossipService service, Duration interval, LongSupplier nanoTime) {
        this.vertx = vertx;
        addresses = new GossipAddresses(addressPrefix);
        statuses = new CachedQuery<>(() -> service.status().onSuccess(this::heard), interval, nanoTime);
    }

    /** Tells somebody what happens from now on; to be called before the start. */
    public SnapshotTracker tell(SnapshotListener follower) {
        followers.add(follower);
        return this;
    }

    /** Asks the node at another interval from now on. */
    public void interval(Duration interval) {
        statuses.keep(interval);
    }

    /** Follows, also a node that comes later. Completes when a node that is there already was heard. */
    public Future<Void> start() {
        Future<Void> following = follow();
        if (LocalMember.latest(vertx, addresses).isPresent()) {
            return following;
        }
        LOGGER.log(
                System.Logger.Level.INFO,
                "no node serves '" + addresses.prefix() + "' yet, readers get 503 until one does");
        return Future.succeededFuture();
    }

    /**
     * The latest picture.
     *
     * @throws ProblemException 503 if there is no node
     */
    public ClusterPicture current() {
        ClusterView present = view;
        if (present != null && LocalMember.latest(vertx, addresses).isEmpty()) {
            lose(present);
            present = null;
        }
        if (present == null) {
            throw new ProblemException(503, absence);
        }
        return present.current();
    }

    /** The latest picture, once {@link #protocolVersion} and {@link #seedAddresses} are as the node said within the interval. */
    public Future<ClusterPicture> settled() {
        try {
            current();
        } catch (ProblemException absent) {
            return Future.failedFuture(absent);
        }
        return statuses.get().transform(told -> {
            ClusterPicture picture = current(); // says why, if the node went meanwhile
            return told.succeeded() ? Future.succeededFuture(picture) : Future.failedFuture(told.cause());
        });
    }

    /** The generation of the node, as far as it is known. */
    Optional<Long> generation() {
        return Optional.ofNullable(view).map(present -> present.current().self().generation());
    }

    /** The version in which the node opens handshakes, as it said when it was asked last. */
    public ProtocolVersion protocolVersion() {
        return protocolVersion;
    }

    /** The addresses of the seed nodes, as the node said when it was asked last. */
    public List<GossipAddress> seedAddresses() {
        return seedAddresses;
    }

    /** Asks the node anew before the next answer: it has other settings. */
    public void askAgain() {
        statuses.forget();
    }

    /** Follows no longer; from now on readers are told why. */
    public Future<Void> close(String reason) {
        closed = true;
        absence = reason;
        ClusterView present = view;
        view = null;
        return present == null ? Future.succeededFuture() : present.close();
    }

    private void heard(NodeStatus status) {
        boolean same = status.protocolVersion() == protocolVersion
                && status.seedAddresses().equals(seedAddresses);
        protocolVersion = status.protocolVersion();
        seedAddresses = status.seedAddresses();
        if (!same) {
            followers.forEach(SnapshotListener::settled);
        }
    }

    private void lose(ClusterView gone) {
        LOGGER.log(
                System.Logger.Level.INFO,
                "the node that served '" + addresses.prefix() + "' is gone, readers get 503 until one serves it again");
        absence = "the node is not running";
        view = null;
        statuses.forget();
        followers.forEach(follower -> follower.lost(absence));
        gone.close().onComplete(done -> follow());
    }

    private Future<Void> follow() {
        return ClusterView.follow(vertx, addresses.prefix()).compose(this::adopt);
    }

    private Future<Void> adopt(ClusterView followed) {
        if (closed) {
            return followed.close();
        }
        view = followed;
        followed.onPublication(publication -> followers.forEach(follower -> follower.changed(publication)));
        followed.onReset(picture -> followers.forEach(follower -> follower.started(picture)));
        followers.forEach(follower -> follower.started(followed.current()));
        return Future.succeededFuture();
    }
}
