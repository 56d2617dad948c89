/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.logging;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import java.lang.System.Logger;

/** Holds the logger that the parts of the cluster manager share. It has the name of the public class, which users configure. */
public final class ClusterManagerLoggerHolder {
    public static final Logger LOG = VertxAwareLoggerFactory.named("io.gossip.cluster.GossipClusterManager");

    private ClusterManagerLoggerHolder() {}
}
