/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.Registration;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the snapshots of a member to readers in the same Vert.x instance. It holds the one snapshot that all
 * readers share, and passes each update to them on the node's context, where they only queue it.
 *
 * <p><b>Threads:</b> it can be read from any thread. Snapshot updates are confined to the node's context.
 */
public final class InProcessSnapshotPublisher {
    /** The readers of an address prefix, which outlast the members that have it. */
    private record Readers(List<Consumer<SnapshotUpdate>> all) {}

    private final List<Consumer<SnapshotUpdate>> readers;
    private volatile @Nullable ClusterPicture picture;

    InProcessSnapshotPublisher(Vertx vertx, GossipAddresses addresses) {
        readers = readers(vertx, addresses);
    }

    /** Subscribes a reader to later snapshots of any member that has the prefix. It must neither block nor throw. */
    public static Registration follow(Vertx vertx, GossipAddresses addresses, Consumer<SnapshotUpdate> reader) {
        List<Consumer<SnapshotUpdate>> readers = readers(vertx, addresses);
        readers.add(reader);
        return () -> readers.remove(reader);
    }

    /** Returns the latest snapshot as a starting point for a reader, or empty if there is none yet. */
    public Optional<SnapshotUpdate> currentUpdate() {
        return Optional.ofNullable(picture).map(latest -> new SnapshotUpdate(this, latest, null));
    }

    /** Replaces the snapshot with one that does not follow from the previous one, and notifies readers. */
    public void reset(ClusterPicture first) {
        notifyReaders(first, null);
    }

    /** Applies a publication to the snapshot and notifies readers. Does nothing before the first snapshot. */
    public void apply(ClusterPublication publication) {
        ClusterPicture before = picture;
        if (before != null) {
            notifyReaders(before.after(publication), publication);
        }
    }

    private void notifyReaders(ClusterPicture next, @Nullable ClusterPublication publication) {
        picture = next;
        SnapshotUpdate currentUpdate = new SnapshotUpdate(this, next, publication);
        readers.forEach(reader -> reader.accept(currentUpdate));
    }

    private static List<Consumer<SnapshotUpdate>> readers(Vertx vertx, GossipAddresses addresses) {
        return PerVertx.get(
                        vertx,
                        "readers of " + addresses.prefix(),
                        Readers.class,
                        () -> new Readers(new CopyOnWriteArrayList<>()))
                .all();
    }
}
