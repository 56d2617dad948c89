/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides which TLS the event bus of a member with a shared secret uses, and whether it may accept unauthenticated connections. */
final class BusTls {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;
    private static final String REMEDY = "Call setClientAuth(ClientAuth.REQUIRED) and setTrustOptions on the"
            + " EventBusOptions, or disable ssl to use the shared secret";

    private BusTls() {}

    /** Fails with {@link IllegalArgumentException} if the application's TLS would open a closed cluster to other machines. */
    static Future<Void> admit(GossipNode node, EventBusOptions options) {
        GossipNodeOptions member = node.options();
        boolean isClosed = NodeSettings.of(member).hasSecret() && member.getPlain() == PlainDatagrams.REFUSE;
        if (!isClosed || !options.isSsl() || authenticatesClients(options)) {
            return Future.succeededFuture();
        }
        String host = Objects.requireNonNullElse(
                options.getHost(), node.listenAddress().host());
        return NodeInternals.of(node)
                .isExposed(host)
                .compose(isExposed -> isExposed
                        ? Future.failedFuture(
                                new IllegalArgumentException("The event bus would listen beyond the loopback, at "
                                        + host
                                        + ", with TLS that replaces the shared secret and does not authenticate members, so"
                                        + " anyone could send to it. " + REMEDY))
                        : Future.succeededFuture());
    }

    /** Without trust options, the JVM's authorities apply, and the public ones issue certificates to anyone. */
    private static boolean authenticatesClients(EventBusOptions options) {
        return options.getClientAuth() == ClientAuth.REQUIRED && options.getTrustOptions() != null;
    }

    /** {@return the TLS from the shared secret; null if the application has configured its own} */
    static @Nullable ConnectionSecurity choose(GossipNode node, EventBusOptions options) {
        if (options.isSsl()) {
            logApplicationTls(options);
            return null;
        }
        if (node.options().getPlain() != PlainDatagrams.REFUSE) {
            LOG.log(
                    Level.WARNING,
                    "The event bus accepts unauthenticated connections, because the setting 'plain' allows plaintext."
                            + " Once all members have the secret and none uses 'send' (change that to 'accept' first),"
                            + " set it to 'refuse'");
        }
        return NodeInternals.of(node).connectionSecurity();
    }

    private static void logApplicationTls(EventBusOptions options) {
        if (authenticatesClients(options)) {
            LOG.log(
                    Level.INFO,
                    "The event bus uses the TLS settings of its EventBusOptions instead of the shared secret");
        } else {
            LOG.log(
                    Level.WARNING,
                    "The event bus accepts unauthenticated connections, because its EventBusOptions enable TLS without"
                            + " client authentication. " + REMEDY);
        }
    }
}
