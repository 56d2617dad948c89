/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.common.internal.seeds.Presence;
import io.gossip.common.internal.seeds.SeedProbe;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Finds the other cluster managers that run without settings on this machine.
 *
 * <p>A member first binds its own port and then checks which other ports of the range are in use. Of any two members,
 * at least the later one therefore sees the other, so no member has to keep scanning. The check needs no timeout, so
 * the first member does not wait. The ports are never passed to the node as seeds.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class SameHostDiscovery {
    /** The first interval, which doubles after the quick probes. */
    private static final long PROBE_MILLIS = 100;

    private static final int QUICK_PROBES = 10;

    /** The delay doubles after the quick probes, so a port that belongs to another program is left alone after 7 minutes. */
    private static final int MAX_PROBES = QUICK_PROBES + 11;

    private final Context context;
    private final Environment environment;
    private final GossipNode node;
    private List<GossipAddress> silent;
    private boolean hasResponse;
    private int probes;

    SameHostDiscovery(Context context, GossipNode node) {
        this.context = context;
        this.environment = Environment.of(context.owner());
        this.node = node;
        silent = NodeInternals.of(node).startup().localRange().stream()
                .filter(address -> !address.equals(node.listenAddress()))
                .toList();
    }

    /** {@return completes when the ports have been checked once} */
    Future<Void> start() {
        return silent.isEmpty() ? Future.succeededFuture() : probe();
    }

    /** {@return whether another port of the range is in use} */
    boolean hasNeighbours() {
        return hasResponse || hasSilentPorts();
    }

    /** {@return whether a port is in use at which no live member is known} */
    boolean hasSilentPorts() {
        return !silent.isEmpty();
    }

    /** Stops probing the ports of live members. */
    void observe() {
        List<GossipAddress> stillSilent = Presence.of(node).silent(silent);
        hasResponse |= stillSilent.size() < silent.size();
        silent = stillSilent;
    }

    private Future<Void> probe() {
        return node.withState(access -> {
                    observe();
                    return silent;
                })
                .compose(candidates -> Workers.IO.call(
                        context, () -> candidates.stream().filter(this::isInUse).toList()))
                .map(inUse -> {
                    silent = silent.stream().filter(inUse::contains).toList();
                    silent.forEach(node::gossip);
                    if (hasSilentPorts()
                            && ++probes < MAX_PROBES
                            && !node.termination().isComplete()) {
                        TimerHandleFactory.setTimer(
                                context, PROBE_MILLIS << Math.max(0, probes - QUICK_PROBES), this::probe);
                    }
                    return null;
                });
    }

    /** A starting member that collides with this brief bind takes the next port. */
    private boolean isInUse(GossipAddress address) {
        return environment.isUdpPortInUse(new InetSocketAddress(SeedProbe.ip(address), address.port()));
    }
}
