/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.transport.GossipNode;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Decides which TLS the event bus of a member with a shared secret uses, and warns if it accepts unauthenticated connections. */
final class BusTls {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;

    private BusTls() {}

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
        if (options.getClientAuth() == ClientAuth.REQUIRED) {
            LOG.log(
                    Level.INFO,
                    "The event bus uses the TLS settings of its EventBusOptions instead of the shared secret");
        } else {
            LOG.log(
                    Level.WARNING,
                    "The event bus accepts unauthenticated connections, because its EventBusOptions enable TLS without"
                            + " client authentication. Set clientAuth to REQUIRED, or disable ssl to use the shared secret");
        }
    }
}
