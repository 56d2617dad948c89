/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

/** The source of the problem with changed files that could not be applied. The code that reloads them attaches it to the node. */
@FunctionalInterface
public interface ReloadHealth {
    /** {@return the names of the settings whose latest change was rejected} Thread-safe, and never blocks. */
    List<String> rejected();

    /** {@return the current problem} It omits the error, which can quote a file, because health checks need no token. */
    static Optional<Problem> problem(GossipNode node) {
        List<String> names = Stream.concat(
                        NodeInternals.of(node).rejectedFiles().stream(),
                        Sources.of(node).all.stream().flatMap(source -> source.rejected().stream()))
                .distinct()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Problem(
                                Kind.RELOAD_REJECTED,
                                "A change of " + String.join(" and ", names)
                                        + " was rejected, so the previous content still applies."
                                        + " Correct the error that the member's log names. The file is then reloaded automatically"));
    }

    static void attach(GossipNode node, ReloadHealth source) {
        Sources.of(node).all.add(source);
    }

    /** The sources of one node, which can have several HTTP servers. */
    final class Sources {
        private static final NodeLocal<Sources> OF_NODE = new NodeLocal<>(Sources::new);

        private final Set<ReloadHealth> all = new CopyOnWriteArraySet<>();

        private Sources() {}

        static Sources of(GossipNode node) {
            return NodeInternals.of(node).local(OF_NODE);
        }
    }
}
