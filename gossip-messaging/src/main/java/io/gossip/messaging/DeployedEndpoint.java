/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.security.ConnectionSecurity;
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
 * A running node or proxy, together with its gossip verticle if it deployed one.
 *
 * <p>Only the public handle may reference this object. If a running component did, it would never become unreachable,
 * and a handle that was not closed would go unreported.
 *
 * @param <E> the type of the endpoint
 */
final class DeployedEndpoint<E extends AbstractMessagingEndpoint> {
    private static final Cleaner CLEANER = Cleaner.create();

    private final Vertx vertx;
    private final E endpoint;
    private final String id;
    private final @Nullable OwnGossip gossip; // null if the application deployed the gossip verticle
    private Future<?> lastUpdate = Future.succeededFuture(); // confined to the event loop

    private record OwnGossip(GossipVerticle verticle, String deploymentId) {}

    private DeployedEndpoint(Vertx vertx, E endpoint, String id, @Nullable OwnGossip gossip) {
        this.vertx = vertx;
        this.endpoint = endpoint;
        this.id = id;
        this.gossip = gossip;
        CLEANER.register(this, new LeakWarning(vertx, id, endpoint.toString()));
    }

    /** The verticle that hosts an endpoint. */
    private static final class EndpointVerticle<E extends AbstractMessagingEndpoint> extends VerticleBase {
        private final String addressPrefix;
        private final Function<AbstractMessagingEndpoint.Environment, E> factory;
        private @Nullable E endpoint;

        EndpointVerticle(String addressPrefix, Function<AbstractMessagingEndpoint.Environment, E> factory) {
            this.addressPrefix = addressPrefix;
            this.factory = factory;
        }

        @Override
        public Future<?> start() {
            return ClusterView.follow(vertx, addressPrefix).compose(view -> {
                GossipAddresses addresses = new GossipAddresses(addressPrefix);
                ConnectionSecurity security = VertxLocalMemberRegistry.security(vertx, addresses);
                E created = factory.apply(new AbstractMessagingEndpoint.Environment(
                        vertx,
                        context,
                        addressPrefix,
                        view,
                        security,
                        host -> admit(addresses, host),
                        gossipHost(addresses),
                        VertxLocalMemberRegistry.streams(vertx, addresses)));
                endpoint = created;
                return created.open();
            });
        }

        private @Nullable String gossipHost(GossipAddresses addresses) {
            return VertxLocalMemberRegistry.node(vertx, addresses)
                    .filter(node -> NodeInternals.of(node).hasTcp())
                    .map(node -> node.listenAddress().host())
                    .orElse(null);
        }

        private Future<Void> admit(GossipAddresses addresses, String host) {
            return VertxLocalMemberRegistry.node(vertx, addresses)
                    .map(node -> NodeInternals.of(node).admit("The direct-message server", host))
                    .orElseGet(() -> Future.failedFuture(new IllegalStateException(
                            "Cannot start direct messages, because no GossipVerticle with the address prefix '"
                                    + addressPrefix + "' runs in this Vert.x instance")));
        }

        @Override
        public Future<?> stop() {
            return running().close();
        }

        E running() {
            return Objects.requireNonNull(endpoint);
        }
    }

    /** Deploys the gossip verticle and then the endpoint. If the endpoint fails, undeploys the verticle again. */
    static <E extends AbstractMessagingEndpoint> Future<DeployedEndpoint<E>> start(
            Vertx vertx,
            GossipVerticle verticle,
            String addressPrefix,
            Function<AbstractMessagingEndpoint.Environment, E> factory) {
        return vertx.deployVerticle(verticle)
                .compose(gossipId -> deploy(vertx, addressPrefix, factory, new OwnGossip(verticle, gossipId))
                        .recover(failure -> vertx.undeploy(gossipId).transform(done -> Future.failedFuture(failure))));
    }

    /** Deploys an endpoint for a member whose gossip verticle is already running. */
    static <E extends AbstractMessagingEndpoint> Future<DeployedEndpoint<E>> join(
            Vertx vertx, String addressPrefix, Function<AbstractMessagingEndpoint.Environment, E> factory) {
        return deploy(vertx, addressPrefix, factory, null);
    }

    private static <E extends AbstractMessagingEndpoint> Future<DeployedEndpoint<E>> deploy(
            Vertx vertx,
            String addressPrefix,
            Function<AbstractMessagingEndpoint.Environment, E> factory,
            @Nullable OwnGossip gossip) {
        EndpointVerticle<E> host = new EndpointVerticle<>(addressPrefix, factory);
        return vertx.deployVerticle(host).map(id -> new DeployedEndpoint<>(vertx, host.running(), id, gossip));
    }

    E endpoint() {
        return endpoint;
    }

    String id() {
        return id;
    }

    /** Applies a new configuration to both gossip and messaging, or to neither. Updates run one at a time. */
    Future<ConfigurationUpdate> update(MessageNodeOptions newOptions) {
        MessageNodeOptions copy = new MessageNodeOptions(newOptions.gossip(), newOptions.messaging());
        return endpoint.loop.call(() -> {
            Future<Reconfiguration> update = lastUpdate.transform(done -> updateNow(copy));
            lastUpdate = update;
            return update.map(change -> new ConfigurationUpdate(change.applied(), change.needRestart()));
        });
    }

    // The gossip options are validated first but applied last, because the whole cluster would see a rollback.
    private Future<Reconfiguration> updateNow(MessageNodeOptions newOptions) {
        if (gossip == null) {
            return updateMessaging(newOptions.messaging());
        }
        GossipVerticle own = gossip.verticle;
        own.preview(newOptions.gossip());
        MessagingOptions previous = new MessagingOptions(endpoint.options);
        return updateMessaging(newOptions.messaging())
                .compose(messaging -> own.reconfigure(newOptions.gossip())
                        .map(change -> messaging.and(change.under("gossip")))
                        .recover(failure -> rollBack(previous, failure)));
    }

    private Future<Reconfiguration> updateMessaging(MessagingOptions newOptions) {
        return endpoint.update(newOptions).map(change -> change.under("messaging"));
    }

    @SuppressWarnings("ReferenceEquality") // an exception cannot suppress itself
    private Future<Reconfiguration> rollBack(MessagingOptions previous, Throwable failure) {
        return endpoint.update(previous).transform(rollback -> {
            if (rollback.failed() && rollback.cause() != failure) {
                failure.addSuppressed(rollback.cause());
            }
            return Future.failedFuture(failure);
        });
    }

    /** Undeploys the endpoint and its own gossip verticle, if they are still running. */
    Future<Void> close() {
        return undeploy(id).eventually(() -> gossip == null ? Future.succeededFuture() : undeploy(gossip.deploymentId));
    }

    private Future<Void> undeploy(String deployment) {
        return vertx.deploymentIDs().contains(deployment) ? vertx.undeploy(deployment) : Future.succeededFuture();
    }

    /**
     * Logs a warning if a node or proxy was garbage-collected without being closed. It does not close the endpoint,
     * because the application may still be reading the incoming stream and would not expect the cleaner thread to end
     * it.
     */
    record LeakWarning(Vertx vertx, String deploymentId, String name) implements Runnable {
        private static final Logger LOG = VertxAwareLoggerFactory.of(DeployedEndpoint.class);

        @Override
        public void run() {
            if (vertx.deploymentIDs().contains(deploymentId)) {
                LOG.log(
                        Level.WARNING,
                        () -> "The " + name + " was garbage-collected without close() and is still running."
                                + " Keep a reference to it, and close it.");
            }
        }
    }
}
