/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A note about the settings of one HTTP server. It is kept at the member, so that the admin server lists it too.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ServerNote {
    private static final NodeLocal<Set<ServerNote>> OF_NODE = new NodeLocal<>(CopyOnWriteArraySet::new);

    private final AtomicReference<@Nullable Finding> finding = new AtomicReference<>();
    private @Nullable Set<ServerNote> listedIn;

    /** {@return the notes of all servers of a member} */
    public static List<Finding> of(GossipNode node) {
        return NodeInternals.of(node).local(OF_NODE).stream()
                .flatMap(note -> Stream.ofNullable(note.finding.get()))
                .distinct() // a verticle can have several instances
                .toList();
    }

    /** Replaces the note, and returns whether that changes it. */
    public boolean set(Finding current) {
        return !current.equals(finding.getAndSet(current));
    }

    public void clear() {
        finding.set(null);
    }

    /** Lists the note at the member that the server now serves. */
    public synchronized void attach(GossipNode node) {
        detach();
        listedIn = NodeInternals.of(node).local(OF_NODE);
        listedIn.add(this);
    }

    public synchronized void detach() {
        if (listedIn != null) {
            listedIn.remove(this);
        }
    }
}
