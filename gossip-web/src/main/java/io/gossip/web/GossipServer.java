/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.internal.lifecycle.ReconfigurationRollback;
import io.gossip.transport.GossipNode;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.Transport;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A cluster member with its HTTP interface. It deploys a {@link GossipVerticle} and a matching
 * {@link GossipWebVerticle}.
 *
 * <p><b>Threads:</b> thread-safe.
 */
@SuppressWarnings("exports") // Micrometer is optional, so it is not required transitively
public final class GossipServer {
    /**
     * A web option that is derived from the member's options. A change is reported only under the member's name for it.
     */
    private static final String DERIVED_WEB_OPTION = "web.gossipIntervalMillis";

    private final Vertx vertx;
    private final GossipService service;
    private final GossipVerticle gossip;
    private final GossipWebVerticle web;
    private final String nodeDeployment;
    private final String webDeployment;
    private final AtomicReference<@Nullable Future<Void>> closing = new AtomicReference<>();

    private GossipServer(
            Vertx vertx,
            GossipService service,
            GossipVerticle gossip,
            String nodeDeployment,
            GossipWebVerticle web,
            String webDeployment) {
        this.vertx = vertx;
        this.service = service;
        this.gossip = gossip;
        this.web = web;
        this.nodeDeployment = nodeDeployment;
        this.webDeployment = webDeployment;
    }

    /**
     * Starts the member and then its HTTP interface.
     *
     * @param vertx the instance in which both verticles are deployed
     * @param options the configuration, which is copied
     * @param transport the transport for the member's datagrams
     * @return the running server. On failure, nothing stays deployed, and the one-line message says what to change
     */
    public static Future<GossipServer> start(Vertx vertx, GossipServerOptions options, Transport transport) {
        return start(vertx, options, new GossipVerticle(options.getGossip(), transport), web -> web);
    }

    /**
     * Starts the member and then its HTTP interface, and registers their meters.
     *
     * @param vertx the instance in which both verticles are deployed
     * @param options the configuration, which is copied
     * @param transport the transport for the member's datagrams
     * @param registry the meter registry, which supports one member per cluster. {@code GET /metrics} serves it if it
     *     is, or contains, a Prometheus registry
     * @return the running server. On failure, nothing stays deployed, and the one-line message says what to change
     */
    public static Future<GossipServer> start(
            Vertx vertx, GossipServerOptions options, Transport transport, MeterRegistry registry) {
        return start(
                vertx,
                options,
                new GossipVerticle(options.getGossip(), transport).meterRegistry(registry),
                web -> web.meterRegistry(registry));
    }

    private static GossipWebOptions webOptions(GossipServerOptions options) {
        GossipOptions gossip = options.getGossip();
        return options.effectiveWebOptions()
                .setAddressPrefix(gossip.getAddressPrefix())
                .setGossipIntervalMillis(gossip.getNode().getGossipIntervalMillis());
    }

    /**
     * Starts a member that the caller has created, and then its HTTP interface.
     *
     * @param vertx the instance in which both verticles are deployed
     * @param options the configuration, which is copied
     * @param gossip the member's verticle, created from the same options
     * @param setup called once to configure what the options do not cover, such as {@link GossipWebVerticle#afterLeave}
     * @return the running server. On failure, nothing stays deployed, and the one-line message says what to change
     */
    public static Future<GossipServer> start(
            Vertx vertx, GossipServerOptions options, GossipVerticle gossip, UnaryOperator<GossipWebVerticle> setup) {
        GossipWebVerticle web =
                setup.apply(new GossipWebVerticle(webOptions(options)).nodeOptions(options.getGossip()));
        GossipService service = GossipService.create(vertx, options.getGossip().getAddressPrefix());
        Promise<Void> listening = Promise.promise();
        return vertx.deployVerticle(gossip.expectHttp(listening.future()))
                .compose(node -> vertx.deployVerticle(web)
                        .andThen(deployed -> {
                            if (deployed.succeeded()) {
                                listening.complete();
                            }
                        })
                        .map(deployed -> new GossipServer(vertx, service, gossip, node, web, deployed))
                        .recover(
                                failure -> vertx.undeploy(node).transform(undeployed -> Future.failedFuture(failure))));
    }

    /** {@return the service that reads and writes the member's state} */
    public GossipService service() {
        return service;
    }

    /**
     * Returns the underlying node, for exclusive access to its state through {@link GossipNode#withState}. The server
     * closes the node; the caller must not.
     *
     * @return the node, which is usable until the server is closed
     * @throws IllegalStateException if the server is not running
     */
    public GossipNode node() {
        return gossip.node();
    }

    /**
     * Applies new options to the running member and its HTTP interface. All options are validated before any is
     * applied. Options that require a restart keep their current values and are listed in the result.
     *
     * <p>If the member's part fails, the HTTP interface is rolled back. If that rollback also fails, its failure is
     * logged as an error and added as a {@linkplain Throwable#getSuppressed() suppressed} exception.
     *
     * @param wanted the complete new options, including unchanged ones; they are copied
     * @return the options that were applied and those that require a restart, named as in
     *     {@link GossipServerOptions#toJson()}, such as {@code gossip.node.fanout} or {@code web.security.tokens}. The
     *     future fails, and nothing changes, if the options are invalid or the member is not running
     */
    public Future<Reconfiguration> reconfigure(GossipServerOptions wanted) {
        GossipServerOptions copy = new GossipServerOptions(wanted);
        return Future.<Void>succeededFuture().compose(nothing -> {
            gossip.preview(copy.getGossip()); // validates before the HTTP interface is changed
            GossipWebOptions previous = web.options();
            GossipWebOptions webOptions =
                    webOptions(copy).setAddressPrefix(web.options().getAddressPrefix());
            return web.reconfigure(webOptions)
                    .compose(webResult -> ReconfigurationRollback.onFailure(
                                    gossip.reconfigure(copy.getGossip()),
                                    () -> web.reconfigure(previous),
                                    "the web interface")
                            .map(gossipResult -> {
                                web.nodeOptions(gossip.options());
                                return gossipResult
                                        .under("gossip")
                                        .and(webResult.under("web").without(DERIVED_WEB_OPTION));
                            }));
        });
    }

    /**
     * Returns the options that are in effect.
     *
     * @return a copy, with the node id and generation filled in
     * @throws IllegalStateException if the server is not running
     */
    public GossipServerOptions options() {
        return new GossipServerOptions(gossip.options(), web.options());
    }

    /** {@return the TCP port to which the HTTP interface is bound} */
    public int httpPort() {
        return web.actualPort();
    }

    /** {@return a future that completes when the HTTP interface has been stopped by {@link #close()} or undeployed} */
    public Future<Void> restTermination() {
        return web.termination();
    }

    /**
     * Stops the HTTP interface, and then leaves the cluster gracefully and stops the member. This method is idempotent.
     *
     * @return a future that completes when both have stopped
     */
    public Future<Void> close() {
        Promise<Void> closed = Promise.promise();
        if (closing.compareAndSet(null, closed.future())) {
            undeploy(webDeployment).eventually(() -> undeploy(nodeDeployment)).onComplete(closed);
        }
        Future<Void> running = closing.get();
        return running == null ? closed.future() : running;
    }

    private Future<Void> undeploy(String deployment) {
        return vertx.deploymentIDs().contains(deployment) ? vertx.undeploy(deployment) : Future.succeededFuture();
    }
}
