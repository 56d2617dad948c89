/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.ref.Cleaner;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node or a proxy that runs, with the gossip that it started itself, if it did. Whoever holds the node holds this; nothing
 * that runs may, or nobody would be told that it was dropped.
 *
 * @param <E> which of the two
 */
final class Deployment<E extends Endpoint> {
    private static final Cleaner CLEANER = Cleaner.create();

    private final Vertx vertx;
    private final E endpoint;
    private final String id;
    private final @Nullable OwnGossip gossip; // null if another one runs it
    private Future<?> lastUpdate = Future.succeededFuture(); // confined to the event loop

    private record OwnGossip(GossipVerticle verticle, String deploymentId) {}

    private Deployment(Vertx vertx, E endpoint, String id, @Nullable OwnGossip gossip) {
        this.vertx = vertx;
        this.endpoint = endpoint;
        this.id = id;
        this.gossip = gossip;
        CLEANER.register(this, new Dropped(vertx, id, endpoint.toString()));
    }

    /** The verticle of an endpoint. */
    private static final class Host<E extends Endpoint> extends VerticleBase {
        private final String addressPrefix;
        private final Function<Endpoint.Place, E> maker;
        private @Nullable E endpoint;

        Host(String addressPrefix, Function<Endpoint.Place, E> maker) {
            this.addressPrefix = addressPrefix;
            this.maker = maker;
        }

        @Override
        public Future<?> start() {
            return ClusterView.follow(vertx, addressPrefix).compose(view -> {
                GossipAddresses addresses = new GossipAddresses(addressPrefix);
                ConnectionSecurity security = LocalMember.security(vertx, addresses);
                E fresh = maker.apply(new Endpoint.Place(
                        vertx, context, addressPrefix, view, security, LocalMember.streams(vertx, addresses)));
                endpoint = fresh;
                return fresh.open();
            });
        }

        @Override
        public Future<?> stop() {
            return running().close();
        }

        E running() {
            return Objects.requireNonNull(endpoint);
        }
    }

    /** Starts the gossip, then what talks beside it; if that fails, the gossip is ended again. */
    static <E extends Endpoint> Future<Deployment<E>> start(
            Vertx vertx, GossipVerticle verticle, String addressPrefix, Function<Endpoint.Place, E> maker) {
        return vertx.deployVerticle(verticle)
                .compose(gossipId -> deploy(vertx, addressPrefix, maker, new OwnGossip(verticle, gossipId))
                        .recover(failure -> vertx.undeploy(gossipId).transform(done -> Future.failedFuture(failure))));
    }

    /** Starts what talks beside a member that gossips already. */
    static <E extends Endpoint> Future<Deployment<E>> join(
            Vertx vertx, String addressPrefix, Function<Endpoint.Place, E> maker) {
        return deploy(vertx, addressPrefix, maker, null);
    }

    private static <E extends Endpoint> Future<Deployment<E>> deploy(
            Vertx vertx, String addressPrefix, Function<Endpoint.Place, E> maker, @Nullable OwnGossip gossip) {
        Host<E> host = new Host<>(addressPrefix, maker);
        return vertx.deployVerticle(host).map(id -> new Deployment<>(vertx, host.running(), id, gossip));
    }

    E endpoint() {
        return endpoint;
    }

    String id() {
        return id;
    }

    /** Takes over another configuration: both halves of it, or neither. Changes follow one another. */
    Future<ConfigurationUpdate> update(MessageNodeOptions wanted) {
        MessageNodeOptions copy = new MessageNodeOptions(wanted.gossip(), wanted.messaging());
        return endpoint.loop.call(() -> {
            Future<Reconfiguration> update = lastUpdate.transform(done -> updateNow(copy));
            lastUpdate = update;
            return update.map(change -> new ConfigurationUpdate(change.applied(), change.needRestart()));
        });
    }

    // What the gossip would refuse is known before anything is done. It changes last, for all the cluster would see it
    // change back.
    private Future<Reconfiguration> updateNow(MessageNodeOptions wanted) {
        if (gossip == null) {
            return updateTalk(wanted.messaging());
        }
        GossipVerticle own = gossip.verticle;
        own.preview(wanted.gossip());
        MessagingOptions former = new MessagingOptions(endpoint.options);
        return updateTalk(wanted.messaging())
                .compose(talk -> own.reconfigure(wanted.gossip())
                        .map(change -> talk.and(change.under("gossip")))
                        .recover(failure -> takeBack(former, failure)));
    }

    private Future<Reconfiguration> updateTalk(MessagingOptions wanted) {
        return endpoint.update(wanted).map(change -> change.under("messaging"));
    }

    private Future<Reconfiguration> takeBack(MessagingOptions former, Throwable failure) {
        return endpoint.update(former).transform(undone -> {
            if (undone.failed() && undone.cause() != failure) {
                failure.addSuppressed(undone.cause());
            }
            return Future.failedFuture(failure);
        });
    }

    /** Ends both, as far as they still run. */
    Future<Void> close() {
        return undeploy(id).eventually(() -> gossip == null ? Future.succeededFuture() : undeploy(gossip.deploymentId));
    }

    private Future<Void> undeploy(String deployment) {
        return vertx.deploymentIDs().contains(deployment) ? vertx.undeploy(deployment) : Future.succeededFuture();
    }

    /**
     * Tells the log that a node or a proxy was dropped and not closed. It is not closed then: its stream may be in use still,
     * and a close from the thread of a cleaner would surprise whoever reads it.
     */
    record Dropped(Vertx vertx, String deploymentId, String who) implements Runnable {
        private static final Logger LOG = Loggers.of(Deployment.class);

        @Override
        public void run() {
            if (vertx.deploymentIDs().contains(deploymentId)) {
                LOG.log(
                        Level.WARNING,
                        () -> "the " + who + " was dropped without close() and goes on running: keep a reference to it,"
                                + " and close it");
            }
        }
    }
}
