/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.logging.Loggers;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member that passes messages of others on, for members that cannot or shall not be reached directly: those name it in
 * {@link MessagingOptions#setProxies}. Several proxies find each other by themselves. A proxy keeps no message; what is lost
 * with it is sent again by its sender.
 *
 * <p><b>Threads:</b> any.
 */
public final class MessageProxy {
    private static final Logger LOG = Loggers.of(MessageProxy.class);

    private final Deployment<ProxyEndpoint> deployment;

    private MessageProxy(Deployment<ProxyEndpoint> deployment) {
        this.deployment = deployment;
    }

    /** Starts a proxy that gossips itself, as {@link #start(Vertx, MessageNodeOptions, MeterRegistry)}. */
    public static Future<MessageProxy> start(Vertx vertx, MessageNodeOptions options) {
        return start(vertx, options, null, Metering.NONE);
    }

    /**
     * Starts a proxy that gossips itself, and is measured.
     *
     * @param options how it is set up; copied. Its own proxies and subscriptions are not used
     * @param registry gets the meters of the gossip and of the proxy, until the proxy is closed; null for none
     * @return the proxy; fails with one line that says what to change, and leaves nothing behind
     */
    public static Future<MessageProxy> start(
            Vertx vertx, MessageNodeOptions options, @Nullable MeterRegistry registry) {
        return start(vertx, options, null, new Metering(registry));
    }

    /**
     * Starts one that gossips over another transport than UDP; messages use its {@link Transport#streams() streams}, or TCP if it has none.
     *
     * @param transport carries the datagrams of the gossip
     */
    public static Future<MessageProxy> start(
            Vertx vertx, MessageNodeOptions options, Transport transport, @Nullable MeterRegistry registry) {
        return start(vertx, options, transport, new Metering(registry));
    }

    private static Future<MessageProxy> start(
            Vertx vertx, MessageNodeOptions options, @Nullable Transport transport, Metering metering) {
        String prefix = options.gossip().getAddressPrefix();
        GossipVerticle verticle = metering.gossip(options.gossip(), transport);
        return Deployment.start(vertx, verticle, prefix, endpoint(options.messaging(), metering))
                .map(MessageProxy::new);
    }

    private static Function<Endpoint.Place, ProxyEndpoint> endpoint(MessagingOptions options, Metering metering) {
        MessagingOptions copy = new MessagingOptions(options);
        return place -> new ProxyEndpoint(place, copy, metering);
    }

    /** Makes a member that gossips already a proxy, without meters. */
    public static Future<MessageProxy> join(Vertx vertx, String addressPrefix, MessagingOptions options) {
        return join(vertx, addressPrefix, options, null);
    }

    /**
     * Makes a member that gossips already a proxy, and has it measured.
     *
     * @param vertx where its {@link GossipVerticle} is deployed
     * @param addressPrefix the verticle's prefix
     * @param options how it talks; copied
     * @param registry gets the meters of the proxy, until the proxy is closed; null for none
     * @return the proxy; fails with one line that says what to change, and leaves nothing behind
     */
    public static Future<MessageProxy> join(
            Vertx vertx, String addressPrefix, MessagingOptions options, @Nullable MeterRegistry registry) {
        return Deployment.join(vertx, addressPrefix, endpoint(options, new Metering(registry)))
                .map(MessageProxy::new);
    }

    /** {@return where others reach it, {@code host:port}} */
    public String address() {
        return deployment.endpoint().address().toString();
    }

    /** {@return what was counted so far} */
    public ProxyStatistics statistics() {
        return deployment.endpoint().statistics();
    }

    /** Writes {@code LiveNodes: n} to the log, at level info. */
    public void printStatistics() {
        LOG.log(Level.INFO, () -> statistics().toString());
    }

    /**
     * Takes over a new configuration without a restart, as {@link MessageNode#update} does: limits, times, trusted keys and
     * certificates; of the gossip half, if {@link #start} started it, what {@link GossipVerticle#reconfigure} takes over.
     * Connections stay, but for those of members that are no longer trusted.
     *
     * @param wanted the whole new configuration; copied. Its own proxies and subscriptions are not used
     * @return completes with what is in force now and what needs a restart; fails if the new configuration cannot be used:
     *     then the former one is in force
     */
    public Future<ConfigurationUpdate> update(MessageNodeOptions wanted) {
        return deployment.update(wanted);
    }

    /**
     * Closes all connections, and undeploys the gossip verticle if {@link #start} deployed it. May be called more than once.
     *
     * @return completes when everything is closed
     */
    public Future<Void> close() {
        return deployment.close();
    }
}
