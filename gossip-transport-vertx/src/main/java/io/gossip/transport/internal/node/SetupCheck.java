/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.config.internal.option.ConfigKeyMetadata.Scope;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.option.IgnoredSettings;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.startup.ClusterIdCheck;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;

/** Finds mistakes in the settings that let a node start and look healthy, but keep it out of its cluster. */
final class SetupCheck {
    /** The time that an application has to read its HTTP settings, once it runs. A slower one only gets a needless warning. */
    private static final long HTTP_DELAY_MILLIS = 30_000;

    private static final long POLL_MILLIS = 1_000;

    private SetupCheck() {}

    /**
     * {@return the warnings for a node that is about to start} The options must not change until it completes.
     *
     * @param started succeeds when the node runs
     */
    static Future<List<String>> warnings(
            NodeEventLoopContext context,
            GossipNodeOptions options,
            Transport transport,
            boolean isClusterManager,
            Future<?> started) {
        ProcessSettings process = Environment.of(context.vertx()).settings();
        List<String> warnings = new ArrayList<>();
        ClusterIdCheck.warning(options.getClusterId()).ifPresent(warnings::add);
        if (transport.hasTcp() && isFirstOfItsPod(process, options) && !hasAnySeed(options)) {
            warnings.add("This member runs in a Kubernetes pod and has no seed node, so it does not look for other"
                    + " pods and forms a cluster of its own. Set seed (GOSSIP_SEED) to the name and port of a headless"
                    + " Service, such as shop-members:7280");
        }
        if (!IgnoredSettings.mayExist(process, NodeSettings.of(options))) {
            return Future.succeededFuture(warnings);
        }
        Scope scope = isClusterManager ? Scope.CLUSTER_MANAGER : Scope.VERTICLE;
        IgnoredSettings settings =
                new IgnoredSettings(NodeOptionTable.OPTIONS, NodeSettings.of(options), scope, process);
        return Workers.IO.call(context.vertxContext(), settings::warnings).map(ignored -> {
            warnings.addAll(0, ignored); // they may explain the others
            if (settings.hasHttpSettings() && (isClusterManager || process.expectsHttp())) {
                started.onSuccess(node -> checkHttpLater(context, settings));
            } else {
                settings.httpWarning().ifPresent(warnings::add);
            }
            return warnings;
        });
    }

    /** An application can read nothing while it waits in {@code buildClustered()}, which a hold prolongs without a limit. */
    private static void checkHttpLater(NodeEventLoopContext context, IgnoredSettings settings) {
        if (ClusteredVertxMarker.isStarting(context.vertx())) {
            context.setTimer(POLL_MILLIS, () -> checkHttpLater(context, settings));
        } else {
            context.setTimer(HTTP_DELAY_MILLIS, () -> settings.httpWarning().ifPresent(SetupCheck::log));
        }
    }

    static void log(String warning) {
        VertxAwareLoggerFactory.named(IgnoredSettings.LOGGER).log(Level.WARNING, warning);
    }

    /** A node on a random port does not count, because that is how tests run, and builds often run in pods. */
    private static boolean isFirstOfItsPod(ProcessSettings process, GossipNodeOptions options) {
        return !process.kubernetesHost().isEmpty()
                && HostPort.parse("listenAddress", options.getListenAddress()).port() != 0
                && process.settle("the seeds of the pod");
    }

    private static boolean hasAnySeed(GossipNodeOptions options) {
        return !options.getSeedNodes().isEmpty() || options.getSeedSource() != null;
    }
}
