/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.startup.NodeStartupInfo;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the other members that run on the loopback of this machine without an address in their settings.
 *
 * <p>A member first binds its own port and then checks which other ports of the range are in use. Of any two members,
 * at least the later one therefore sees the other, so no member has to keep scanning. The check needs no timeout, so
 * the first member does not wait. The ports are never passed to the node as seeds.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class SameHostDiscovery {
    /** The first interval, which doubles after the quick probes. */
    private static final long PROBE_MILLIS = 100;

    private static final int QUICK_PROBES = 10;

    /** The delay doubles after the quick probes, so a port that belongs to another program is left alone after 7 minutes. */
    private static final int MAX_PROBES = QUICK_PROBES + 11;

    private final Context context;
    private final Environment environment;
    private final MemberTable members;
    private final Consumer<GossipAddress> contact;
    private final Future<?> termination;
    private List<GossipAddress> silent;
    private boolean hasResponse;
    private int probes;

    /** Creates the search of a node. {@code contact} starts a handshake, and {@code termination} completes when the node has ended. */
    public SameHostDiscovery(
            Context context,
            NodeStartupInfo startup,
            MemberTable members,
            Consumer<GossipAddress> contact,
            Future<?> termination) {
        this.context = context;
        this.environment = Environment.of(context.owner());
        this.members = members;
        this.contact = contact;
        this.termination = termination;
        silent = startup.localRange().stream()
                .filter(address -> !address.equals(startup.listen()))
                .toList();
    }

    /** {@return completes when the ports have been checked once} */
    public Future<Void> start() {
        return probe();
    }

    /** {@return whether another port of the range is in use} */
    public boolean hasNeighbours() {
        return hasResponse || hasSilentPorts();
    }

    /** {@return whether a port is in use at which no live member is known} */
    public boolean hasSilentPorts() {
        return !silent.isEmpty();
    }

    /** Stops probing the ports of live members. */
    public void observe() {
        List<GossipAddress> stillSilent = silent.stream()
                .filter(address -> members.liveAt(address).findAny().isEmpty())
                .toList();
        hasResponse |= stillSilent.size() < silent.size();
        silent = stillSilent;
    }

    private Future<Void> probe() {
        observe();
        List<GossipAddress> candidates = silent;
        if (candidates.isEmpty() || termination.isComplete()) {
            return Future.succeededFuture();
        }
        return Workers.IO.call(context, () -> inUse(candidates)).map(inUse -> {
            silent = silent.stream().filter(inUse::contains).toList();
            silent.forEach(contact);
            if (hasSilentPorts() && ++probes < MAX_PROBES && !termination.isComplete()) {
                TimerHandleFactory.setTimer(context, PROBE_MILLIS << Math.max(0, probes - QUICK_PROBES), this::probe);
            }
            return null;
        });
    }

    /** A starting member that collides with one of these brief binds takes the next port. */
    private List<GossipAddress> inUse(List<GossipAddress> candidates) {
        List<GossipAddress> inUse = new ArrayList<>();
        for (GossipAddress address : candidates) {
            if (environment.isUdpPortInUse(address.socketAddress())) {
                inUse.add(address);
            }
        }
        return inUse;
    }
}
