/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.seeds.Presence;
import io.gossip.common.internal.seeds.SeedProbe;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.HashMap;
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
    private static final int STEPS_BETWEEN_LOOKUPS = 2;
    private static final int CONTACTS_PER_STEP = 2;

    /** Longer than a round at the default interval, which is what reaches a seed node whose restart nobody has noticed. */
    private static final long FOUND_MILLIS = 1_200;

    /** One minute, which covers an ordinary restart. */
    private static final int EAGER_STEPS = 300;

    private static final int PROBE_TIMEOUT_MILLIS = 50;

    private final GossipNode node;
    private final Context context;
    private final Environment environment;
    private final Presence presence;
    private final SeedProbe probe;

    /** Null until the seed addresses have been read from the node. */
    private @Nullable List<GossipAddress> seeds;

    /**
     * Unresolved names count as unreachable: a partition may include the name server, and a pod that is not ready has
     * no DNS record.
     */
    private List<String> unresolved = List.of();

    /** Since when each seed node has been both live and listed. Before that, no running member could find it either. */
    private final Map<NodeIdentity, Long> listedSinceMillis = new HashMap<>();

    private Set<GossipAddress> ruledOut = Set.of();
    private Future<Void> lookup = Future.succeededFuture();
    private final boolean hasFixedPort;
    private boolean isProbing;
    private long runningMillis;
    private long steps;
    private long missingSteps;
    private int contacts;

    BootstrapSeedReachabilityCheck(GossipNode node, Context context) {
        this.node = node;
        this.context = context;
        this.environment = Environment.of(context.owner());
        this.presence = Presence.of(node);
        this.probe = new SeedProbe(node);
        this.hasFixedPort = !node.options().getListenAddress().endsWith(":0");
        node.termination().onComplete(ended -> probe.finishPortTests()); // the timer may end with the event loop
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
        if (!haveBeenFound()) {
            return "the seed nodes have just started, and running members may not have found them yet";
        }
        List<GossipAddress> silent = withoutMember().stream()
                .filter(seed -> !ruledOut.contains(seed))
                .toList();
        return silent.isEmpty() ? null : "the seed nodes " + silent + " do not respond";
    }

    private boolean haveBeenFound() {
        List<NodeIdentity> live = dataSeeds();
        if (live.isEmpty()) {
            return runningMillis >= FOUND_MILLIS || !hasFixedPort;
        }
        return live.stream()
                .anyMatch(seed -> isOldNeighbor(seed)
                        || runningMillis - listedSinceMillis.getOrDefault(seed, runningMillis) >= FOUND_MILLIS);
    }

    /** Spares a cluster on one machine the wait. Generations are start times by default, and comparable only on one clock. */
    private boolean isOldNeighbor(NodeIdentity seed) {
        NodeIdentity self = node.self();
        long millis = FOUND_MILLIS + SeedlessDuplicateBootstrapGuard.STEP_MILLIS;
        return seed.gossipAddress().host().equals(self.gossipAddress().host())
                && (!hasFixedPort || self.generation() - seed.generation() >= millis);
    }

    private List<NodeIdentity> dataSeeds() {
        return seeds == null
                ? List.of()
                : seeds.stream()
                        .filter(seed -> !presence.isLiteAt(seed))
                        .flatMap(presence::liveAt)
                        .toList();
    }

    /** Checks the seed nodes again. Must be called every {@link SeedlessDuplicateBootstrapGuard#STEP_MILLIS} until there is a group. */
    void step(long nowMillis) {
        runningMillis = nowMillis;
        boolean isProbeDue = steps++ % STEPS_BETWEEN_PROBES == 0;
        boolean isFirst = steps == 1;
        // The names come first, so that a seed that resolves in between is in one of the two lists.
        Future<List<String>> names =
                isProbeDue ? NodeInternals.of(node).retryUnresolvedSeeds() : Future.succeededFuture(unresolved);
        names.onSuccess(missing -> node.withState(ClusterAccess::seedAddresses).onSuccess(resolved -> {
            unresolved = missing;
            seeds = resolved;
            List<NodeIdentity> live = dataSeeds();
            listedSinceMillis.keySet().retainAll(live);
            live.forEach(seed -> listedSinceMillis.putIfAbsent(seed, nowMillis));
            if (isProbeDue) {
                probe.contactSilent(resolved);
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
            boolean isMissing = resolved.size() == 1 && presence.isMissingAt(resolved.get(0));
            missingSteps = isMissing ? missingSteps + 1 : 0;
            if (isMissing && isContactDue(missingSteps)) {
                probe.contact(resolved.get(0));
            }
        });
    }

    /**
     * Must be called at the same interval while a lite member may hold locks of a silent group. If all data members have restarted,
     * they must hear of that group within {@link #FOUND_MILLIS}, even if they have new addresses or their predecessors still seem live.
     */
    void contactDataSeeds() {
        if (steps++ % STEPS_BETWEEN_LOOKUPS == 0 && lookup.isComplete()) {
            lookup = NodeInternals.of(node).refreshSeeds().onSuccess(refreshed -> contactNextDataSeeds());
        } else { // also while the name server hangs, because the known addresses may still be right
            contactNextDataSeeds();
        }
    }

    private void contactNextDataSeeds() {
        node.withState(ClusterAccess::seedAddresses).onSuccess(resolved -> {
            List<GossipAddress> targets =
                    resolved.stream().filter(seed -> !presence.isLiteAt(seed)).toList();
            for (int i = 0; i < Math.min(CONTACTS_PER_STEP, targets.size()); i++) {
                probe.contact(targets.get(Math.floorMod(contacts++, targets.size())));
            }
        });
    }

    /** {@return whether the last {@link #contactOnlySeed} found the seed node missing} */
    boolean isContacting() {
        return missingSteps > 0;
    }

    /** The slower rate still reaches a restarted seed node within {@link #FOUND_MILLIS}. */
    static boolean isContactDue(long missingSteps) {
        return missingSteps <= EAGER_STEPS || missingSteps % STEPS_BETWEEN_PROBES == 0;
    }

    private List<GossipAddress> withoutMember() {
        return seeds == null ? List.of() : presence.silent(seeds);
    }

    private void probeLoopback() {
        List<GossipAddress> candidates = withoutMember().stream()
                .filter(seed -> SeedProbe.ip(seed).isLoopbackAddress())
                .toList();
        if (isProbing || candidates.isEmpty()) {
            return;
        }
        isProbing = true;
        List<GossipAddress> members = presence.liveAddresses();
        Workers.IO.call(context, () -> aliases(candidates, members)).onComplete(aliases -> {
            if (aliases.succeeded()) {
                testPorts(candidates, aliases.result());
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
        InetAddress host = SeedProbe.ip(member);
        return !host.isLoopbackAddress()
                && environment.routes().localAddresses().contains(host);
    }

    private void testPorts(List<GossipAddress> candidates, List<GossipAddress> aliases) {
        if (node.termination().isComplete()) {
            return;
        }
        for (GossipAddress seed : candidates) {
            if (!aliases.contains(seed)) {
                probe.testPort(environment, seed);
            }
        }
        TimerHandleFactory.setTimer(context, PROBE_TIMEOUT_MILLIS, () -> {
            Set<GossipAddress> absent = probe.finishPortTests();
            absent.addAll(aliases);
            ruledOut = absent;
            isProbing = false;
        });
    }
}
