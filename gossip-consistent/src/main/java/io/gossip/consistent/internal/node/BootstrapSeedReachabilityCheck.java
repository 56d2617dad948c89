/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the seed addresses at which a member may be running that this member cannot reach.
 *
 * <p>A closed port counts as "not running" on the loopback interface only. Elsewhere a firewall can produce the same
 * error.
 *
 * <p>Seed nodes that have all just started know of no existing group, so their members wait until gossip rounds can have
 * found them. The voters also contact a single seed node that is no longer live, independently of the gossip interval.
 *
 * <p>Confined to the node's context.
 */
final class BootstrapSeedReachabilityCheck {
    private static final int STEPS_BETWEEN_PROBES = 5;

    /** Longer than a round at the default interval, which is what reaches a seed node whose restart nobody has noticed. */
    private static final int STEPS_TO_BE_FOUND = 7;

    /** One minute, which covers an ordinary restart. */
    private static final int EAGER_STEPS = 300;

    private static final int MAX_CONTACTED = 8;
    private static final int PROBE_TIMEOUT_MILLIS = 50;

    private final GossipNode node;
    private final Context context;
    private final Environment environment;
    private final GossipRaftMemberTracker membership;
    private final Map<GossipAddress, Environment.PortProbe> probes = new LinkedHashMap<>();

    /** Null until the seed addresses have been read from the node. */
    private @Nullable List<GossipAddress> seeds;

    /**
     * Unresolved names count as unreachable: a partition may include the name server, and a pod that is not ready has
     * no DNS record.
     */
    private List<String> unresolved = List.of();

    private Set<GossipAddress> ruledOut = Set.of();
    private final boolean hasFixedPort;
    private boolean isProbing;
    private long steps;
    private long missingSteps;

    BootstrapSeedReachabilityCheck(GossipNode node, Context context, GossipRaftMemberTracker membership) {
        this.node = node;
        this.context = context;
        this.environment = Environment.of(context.owner());
        this.membership = membership;
        this.hasFixedPort = !node.options().getListenAddress().endsWith(":0");
        node.termination().onComplete(ended -> finishProbes()); // the timer may end with the event loop
    }

    /** {@return a clause that names the unreachable seed nodes, or null if there are none} */
    @Nullable
    String describe() {
        if (seeds == null) {
            return "the seed nodes have not been checked yet";
        }
        if (!unresolved.isEmpty()) {
            return "the names of the seed nodes " + unresolved + " do not resolve";
        }
        if (steps < STEPS_TO_BE_FOUND && hasFixedPort && seeds.stream().noneMatch(this::hasBeenFound)) {
            return "the seed nodes have just started, and running members may not have found them yet";
        }
        List<GossipAddress> silent = withoutMember().stream()
                .filter(seed -> !ruledOut.contains(seed))
                .toList();
        return silent.isEmpty() ? null : "the seed nodes " + silent + " do not respond";
    }

    /** Generations are start times by default. If they mislead, the bootstrap is a second early or late. */
    private boolean hasBeenFound(GossipAddress seed) {
        long millis = STEPS_TO_BE_FOUND * SeedlessDuplicateBootstrapGuard.STEP_MILLIS;
        return membership.liveAt(seed).anyMatch(member -> node.self().generation() - member.generation() >= millis);
    }

    /** Checks the seed nodes again. Must be called every {@link SeedlessDuplicateBootstrapGuard#STEP_MILLIS} until there is a group. */
    void step() {
        boolean isProbeDue = steps++ % STEPS_BETWEEN_PROBES == 0;
        boolean isFirst = steps == 1;
        // The names come first, so that a seed that resolves in between is in one of the two lists.
        Future<List<String>> names =
                isProbeDue ? NodeInternals.of(node).retryUnresolvedSeeds() : Future.succeededFuture(unresolved);
        names.onSuccess(missing -> node.withState(ClusterAccess::seedAddresses).onSuccess(resolved -> {
            unresolved = missing;
            seeds = resolved;
            if (isProbeDue) {
                // A gossip round contacts only one seed.
                withoutMember().stream().limit(MAX_CONTACTED).forEach(NodeInternals.of(node)::contactSeed);
                if (!isFirst) { // running seed nodes get time to respond, which spares them the probe
                    probeLoopback();
                }
            }
        }));
    }

    /**
     * Must be called at the same interval while this member is a voter. An address that no member has had, such as that
     * of a load balancer, would never become live.
     */
    void contactOnlySeed() {
        node.withState(ClusterAccess::seedAddresses).onSuccess(resolved -> {
            boolean isMissing = resolved.size() == 1 && membership.isMissingAt(resolved.get(0));
            missingSteps = isMissing ? missingSteps + 1 : 0;
            if (isMissing && isContactDue(missingSteps)) {
                NodeInternals.of(node).contactSeed(resolved.get(0));
            }
        });
    }

    /** {@return whether the last {@link #contactOnlySeed} found the seed node missing} */
    boolean isContacting() {
        return missingSteps > 0;
    }

    /** The slower rate still reaches a restarted seed node within {@link #STEPS_TO_BE_FOUND}. */
    static boolean isContactDue(long missingSteps) {
        return missingSteps <= EAGER_STEPS || missingSteps % STEPS_BETWEEN_PROBES == 0;
    }

    private List<GossipAddress> withoutMember() {
        return seeds == null
                ? List.of()
                : seeds.stream().filter(seed -> !membership.isLiveAt(seed)).toList();
    }

    private void probeLoopback() {
        List<GossipAddress> candidates = withoutMember().stream()
                .filter(seed -> ip(seed).isLoopbackAddress())
                .toList();
        if (isProbing || candidates.isEmpty()) {
            return;
        }
        isProbing = true;
        List<GossipAddress> members = membership.liveAddresses();
        Workers.IO.call(context, () -> aliases(candidates, members)).onComplete(aliases -> {
            if (aliases.succeeded()) {
                probe(candidates, aliases.result());
            } else {
                isProbing = false;
                ruledOut = Set.of();
            }
        });
    }

    /**
     * Returns the seeds that are another address of a live member. A member that listens on all interfaces responds on
     * the loopback, but advertises another address of this machine. Blocks.
     */
    private List<GossipAddress> aliases(List<GossipAddress> candidates, List<GossipAddress> members) {
        return candidates.stream()
                .filter(seed -> members.stream().anyMatch(member -> member.port() == seed.port() && isLocal(member)))
                .toList();
    }

    private boolean isLocal(GossipAddress member) {
        InetAddress host = ip(member);
        return !host.isLoopbackAddress()
                && environment.routes().localAddresses().contains(host);
    }

    /** Sends datagrams rather than binding the ports, which could make a starting member fail. */
    private void probe(List<GossipAddress> candidates, List<GossipAddress> aliases) {
        if (node.termination().isComplete()) {
            return;
        }
        for (GossipAddress seed : candidates) {
            if (!aliases.contains(seed)) {
                probes.computeIfAbsent(seed, key -> environment.probeUdp(new InetSocketAddress(ip(key), key.port())));
            }
        }
        TimerHandleFactory.setTimer(context, PROBE_TIMEOUT_MILLIS, () -> {
            Set<GossipAddress> absent = finishProbes();
            absent.addAll(aliases);
            ruledOut = absent;
            isProbing = false;
        });
    }

    /** {@return the seeds whose ports are closed} */
    private Set<GossipAddress> finishProbes() {
        Set<GossipAddress> closed = new HashSet<>();
        probes.forEach((seed, probe) -> {
            if (probe.finish()) {
                closed.add(seed);
            }
        });
        probes.clear();
        return closed;
    }

    private static InetAddress ip(GossipAddress address) {
        try {
            return InetAddress.getByAddress(address.ip());
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are always an address", e);
        }
    }
}
