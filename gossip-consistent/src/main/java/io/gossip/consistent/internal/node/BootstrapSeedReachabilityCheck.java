/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.peer.PortProbeDatagram;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.PortUnreachableException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the seed addresses at which a member may be running that this member cannot reach.
 *
 * <p>A closed port counts as "not running" on the loopback interface only. Elsewhere a firewall can produce the same
 * error.
 *
 * <p>Confined to the node's context.
 */
final class BootstrapSeedReachabilityCheck {
    private static final int STEPS_BETWEEN_PROBES = 5;
    private static final int MAX_CONTACTED = 8;
    private static final int PROBE_TIMEOUT_MILLIS = 50;

    private final GossipNode node;
    private final Context context;
    private final GossipRaftMemberTracker membership;

    /** Null until the seed addresses have been read from the node. */
    private @Nullable List<GossipAddress> seeds;

    /**
     * Unresolved names count as unreachable: a partition may include the name server, and a pod that is not ready has
     * no DNS record.
     */
    private List<String> unresolved = List.of();

    private Set<GossipAddress> ruledOut = Set.of();
    private boolean isProbing;
    private long steps;

    BootstrapSeedReachabilityCheck(GossipNode node, Context context, GossipRaftMemberTracker membership) {
        this.node = node;
        this.context = context;
        this.membership = membership;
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
        List<GossipAddress> silent = withoutMember().stream()
                .filter(seed -> !ruledOut.contains(seed))
                .toList();
        return silent.isEmpty() ? null : "the seed nodes " + silent + " do not respond";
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
                withoutMember().stream().limit(MAX_CONTACTED).forEach(node::gossip);
                if (!isFirst) { // running seed nodes get time to respond, which spares them the probe
                    probeLoopback();
                }
            }
        }));
    }

    private List<GossipAddress> withoutMember() {
        return seeds == null
                ? List.of()
                : seeds.stream().filter(seed -> !membership.isLiveAt(seed)).toList();
    }

    private void probeLoopback() {
        List<GossipAddress> candidates = withoutMember();
        if (isProbing || candidates.isEmpty()) {
            return;
        }
        isProbing = true;
        List<GossipAddress> members = membership.liveAddresses();
        context.executeBlocking(() -> ruleOut(candidates, members), false).onComplete(result -> {
            isProbing = false;
            ruledOut = result.succeeded() ? result.result() : Set.of();
        });
    }

    /** {@return the loopback seeds that are closed, or are another address of a live member} Blocks. */
    private static Set<GossipAddress> ruleOut(List<GossipAddress> seeds, List<GossipAddress> members)
            throws IOException {
        Set<GossipAddress> ruledOut = new HashSet<>();
        for (GossipAddress seed : seeds) {
            InetAddress host = InetAddress.getByAddress(seed.ip());
            if (host.isLoopbackAddress() && (hasLocalMember(seed.port(), members) || isClosed(host, seed.port()))) {
                ruledOut.add(seed);
            }
        }
        return ruledOut;
    }

    /**
     * A member that listens on all interfaces responds on the loopback, but advertises another address of this machine.
     */
    private static boolean hasLocalMember(int port, List<GossipAddress> members) throws IOException {
        for (GossipAddress member : members) {
            InetAddress host = InetAddress.getByAddress(member.ip());
            if (member.port() == port && !host.isLoopbackAddress() && NetworkInterface.getByInetAddress(host) != null) {
                return true;
            }
        }
        return false;
    }

    /** Sends a datagram rather than binding the port, which could make a starting member fail. */
    private static boolean isClosed(InetAddress host, int port) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(PROBE_TIMEOUT_MILLIS);
            socket.connect(host, port);
            byte[] probe = PortProbeDatagram.bytes();
            DatagramPacket packet = new DatagramPacket(probe, probe.length);
            socket.send(packet);
            socket.receive(packet);
            return false;
        } catch (PortUnreachableException closed) {
            return true;
        } catch (IOException | UncheckedIOException silent) {
            return false;
        }
    }
}
