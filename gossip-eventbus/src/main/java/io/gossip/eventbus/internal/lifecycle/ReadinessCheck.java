/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.Readiness;
import io.gossip.transport.GossipNode;
import io.gossip.transport.HostPort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Decides whether a node is ready to receive traffic: when {@link Health} allows it, and the wait for a first peer and
 * its {@link FirstView} is over.
 *
 * <p>A seed that is the node's own IP address does not make it wait for a peer. A host name does, until
 * {@link ReconfigurableMember#roundEnded} finds that it stands only for this node.
 */
public final class ReadinessCheck {
    private final List<String> otherSeedNodes;
    private final boolean runsAlone;
    private final long timeoutMillis;
    private final long startNanos;

    private ReadinessCheck(List<String> otherSeedNodes, boolean runsAlone, long timeoutMillis, long startNanos) {
        this.otherSeedNodes = List.copyOf(otherSeedNodes);
        this.runsAlone = runsAlone;
        this.timeoutMillis = timeoutMillis;
        this.startNanos = startNanos;
    }

    /**
     * Creates the check for a node.
     *
     * @param runsAlone whether the seeds have shown that there is no peer to wait for
     * @param timeoutMillis the maximum time to wait for a peer, or 0 for no limit
     * @param startNanos the time at which the node started, on the monotonic clock
     */
    static ReadinessCheck of(GossipNode node, boolean runsAlone, long timeoutMillis, long startNanos) {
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
        return new ReadinessCheck(others, runsAlone, timeoutMillis, startNanos);
    }

    /** {@return the readiness, whose reason lists the problems} */
    public Readiness evaluate(EngineStats stats, FirstView view, List<Problem> problems, long nowNanos) {
        if (!Health.isReady(problems)) {
            return notReady(Health.describe(problems));
        }
        Readiness contact = firstContact(stats, view, nowNanos);
        return problems.isEmpty()
                ? contact
                : new Readiness(contact.ready(), contact.reason() + "; " + Health.describe(problems));
    }

    boolean hasOtherSeeds() {
        return !otherSeedNodes.isEmpty();
    }

    /** {@return whether the node can be ready without a peer, because it needs none or its wait has timed out} */
    boolean isReadyAlone(long nowNanos) {
        return otherSeedNodes.isEmpty()
                || runsAlone
                || (timeoutMillis > 0 && nowNanos - startNanos >= TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    Readiness firstContact(EngineStats stats, FirstView view, long nowNanos) {
        if (stats.answered()) {
            return !isReadyAlone(nowNanos) && view.delaysReadiness()
                    ? notReady("a peer has answered, and this member waits up to 1 s for the members that it named")
                    : ready("a peer has answered");
        }
        if (otherSeedNodes.isEmpty()) {
            return ready("no other seed node is configured");
        }
        if (runsAlone) {
            return ready("the seed nodes resolved only to this member");
        }
        if (isReadyAlone(nowNanos)) {
            // 0 means no limit, so 1 ms is the way to ask for no wait. The admin server does that.
            return ready(
                    timeoutMillis == 1
                            ? "no peer has answered yet, and this member does not wait for one"
                            : "no peer has answered within " + timeoutMillis + " ms, so the ready timeout has expired");
        }
        return notReady(
                "no peer has answered yet, seed nodes: " + String.join(", ", otherSeedNodes)
                        + "; check that one of them is running and reachable over UDP, or set ready-timeout to become ready alone (in Java, GossipOptions.setReadyTimeoutMillis)");
    }

    private static Readiness ready(String reason) {
        return new Readiness(true, reason);
    }

    private static Readiness notReady(String reason) {
        return new Readiness(false, reason);
    }
}
