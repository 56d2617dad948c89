/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.Readiness;
import io.gossip.transport.GossipNode;
import io.gossip.transport.HostPort;
import io.gossip.transport.TransportHealth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Decides whether a node is ready to receive traffic.
 *
 * <p>A seed that is the node's own IP address does not make it wait for a peer. A host name does, even if it resolves
 * only to this node: a name usually stands for several members, and after a full restart DNS may list only this node
 * for a while.
 */
public final class ReadinessCheck {
    private final List<String> otherSeedNodes;
    private final long timeoutMillis;
    private final long startNanos;

    /**
     * Creates the check for a node.
     *
     * @param otherSeedNodes the seeds at which a peer is expected; empty if the node need not wait
     * @param timeoutMillis the maximum time to wait for a peer, or 0 for no limit
     * @param startNanos the time at which the node started, from {@link System#nanoTime()}
     */
    public ReadinessCheck(List<String> otherSeedNodes, long timeoutMillis, long startNanos) {
        this.otherSeedNodes = List.copyOf(otherSeedNodes);
        this.timeoutMillis = timeoutMillis;
        this.startNanos = startNanos;
    }

    public static ReadinessCheck of(GossipNode node, long timeoutMillis, long startNanos) {
        Set<GossipAddress> own = new HashSet<>(List.of(node.self().gossipAddress(), node.listenAddress()));
        List<String> others = node.options().getSeedNodes().stream()
                .filter(seed -> HostPort.parse("seedNodes", seed)
                        .literal()
                        .filter(own::contains)
                        .isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        if (node.options().getSeedSource() != null) {
            others.add("the addresses from the seed source");
        }
        return new ReadinessCheck(others, timeoutMillis, startNanos);
    }

    public Readiness evaluate(EngineStats stats, TransportHealth transport, long nowNanos) {
        if (stats.superseded()) {
            return notReady("another live member has the same node id and a greater generation: stop one of them");
        }
        if (transport.state() != TransportHealth.State.OPEN) {
            return notReady("the gossip socket is broken and being reopened: "
                    + transport.lastError().orElse("unknown cause")
                    + "; if this persists, check the network interface and that no other process has the gossip port");
        }
        if (stats.answered()) {
            return ready("a peer has answered");
        }
        if (otherSeedNodes.isEmpty()) {
            return ready("no other seed node is configured");
        }
        if (timeoutMillis > 0 && nowNanos - startNanos >= TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            return ready("no peer has answered within " + timeoutMillis + " ms, so the ready timeout has expired");
        }
        return notReady(
                "no peer has answered yet, seed nodes: " + String.join(", ", otherSeedNodes)
                        + "; check that one of them is running and reachable over UDP, or set ready-timeout to become ready alone");
    }

    /** Adds the cluster manager's problems to the reason. The member is ready only if the cluster manager is up, too. */
    static Readiness combine(Readiness ofNode, ClusterManagerStatus manager) {
        StringJoiner reason = new StringJoiner("; ").add(ofNode.reason());
        for (ClusterManagerStatus.Problem problem : manager.problems()) {
            reason.add("cluster manager %s (%s): %s"
                    .formatted(
                            problem.kind().isDown() ? "down" : "degraded",
                            problem.kind().label(),
                            problem.message()));
        }
        return new Readiness(ofNode.ready() && manager.isUp(), reason.toString());
    }

    private static Readiness ready(String reason) {
        return new Readiness(true, reason);
    }

    private static Readiness notReady(String reason) {
        return new Readiness(false, reason);
    }
}
