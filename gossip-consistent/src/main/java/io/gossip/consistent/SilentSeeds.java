/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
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
 * Finds the seed addresses at which a member may be running that this one does not hear.
 *
 * <p>A closed port counts as "not running" on the loopback only. Elsewhere a firewall can produce the same error.
 *
 * <p>Confined to the context of the node.
 */
final class SilentSeeds {
    private static final int STEPS_BETWEEN_PROBES = 5;
    private static final int MAX_CONTACTED = 8;
    private static final int PROBE_TIMEOUT_MILLIS = 50;

    private final GossipNode node;
    private final Context context;
    private final Neighbours neighbours;

    /** Null until the node has been asked. */
    private @Nullable List<GossipAddress> seeds;

    /** A partition may have cut the way to the name server too, and a pod that is not ready has no name. */
    private List<String> unresolved = List.of();

    private Set<GossipAddress> explained = Set.of();
    private boolean isProbing;
    private long steps;

    SilentSeeds(GossipNode node, Context context, Neighbours neighbours) {
        this.node = node;
        this.context = context;
        this.neighbours = neighbours;
    }

    /** {@return a clause that names the silent seeds; null if there are none} */
    @Nullable
    String describe() {
        if (seeds == null) {
            return "the seed nodes have not been checked yet";
        }
        if (!unresolved.isEmpty()) {
            return "the names of the seed nodes " + unresolved + " do not resolve";
        }
        List<GossipAddress> silent = withoutMember().stream()
                .filter(seed -> !explained.contains(seed))
                .toList();
        return silent.isEmpty() ? null : "the seed nodes " + silent + " do not answer";
    }

    /** Refreshes what is known. To be called every {@link LoneFounder#STEP_MILLIS} until there is a group. */
    void step() {
        boolean isTurn = steps++ % STEPS_BETWEEN_PROBES == 0;
        boolean isFirst = steps == 1;
        // The names come first, so that a seed that resolves in between is in one of the two lists.
        Future<List<String>> names =
                isTurn ? NodeInternals.of(node).retryUnresolvedSeeds() : Future.succeededFuture(unresolved);
        names.onSuccess(missing -> node.withState(ClusterAccess::seedAddresses).onSuccess(resolved -> {
            unresolved = missing;
            seeds = resolved;
            if (isTurn) {
                // A gossip round contacts only one seed.
                withoutMember().stream().limit(MAX_CONTACTED).forEach(node::gossip);
                if (!isFirst) { // seeds that are running get time to answer, which spares them the probe
                    probeLoopback();
                }
            }
        }));
    }

    private List<GossipAddress> withoutMember() {
        return seeds == null
                ? List.of()
                : seeds.stream().filter(seed -> !neighbours.livesAt(seed)).toList();
    }

    private void probeLoopback() {
        List<GossipAddress> candidates = withoutMember();
        if (isProbing || candidates.isEmpty()) {
            return;
        }
        isProbing = true;
        List<GossipAddress> members = neighbours.liveAddresses();
        context.executeBlocking(() -> explain(candidates, members), false).onComplete(result -> {
            isProbing = false;
            explained = result.succeeded() ? result.result() : Set.of();
        });
    }

    /** {@return the loopback seeds that are closed, or are another address of a live member} Blocks. */
    private static Set<GossipAddress> explain(List<GossipAddress> seeds, List<GossipAddress> members)
            throws IOException {
        Set<GossipAddress> explained = new HashSet<>();
        for (GossipAddress seed : seeds) {
            InetAddress host = InetAddress.getByAddress(seed.ip());
            if (host.isLoopbackAddress() && (hasLocalMember(seed.port(), members) || isClosed(host, seed.port()))) {
                explained.add(seed);
            }
        }
        return explained;
    }

    /** A member that listens on all interfaces answers on the loopback, but advertises another address of this machine. */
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
            DatagramPacket packet = new DatagramPacket(new byte[1], 1);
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
