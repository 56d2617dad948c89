/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.Registration;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private final Predicate<NodeIdentity> isRefilling;
    private final UnaryOperator<ClusterPicture> markPauses;
    private final Consumer<SnapshotUpdate> firstReader;
    private volatile @Nullable SnapshotUpdate current;
    private volatile boolean hasLeft;

    /**
     * Creates a publisher that has no snapshot yet.
     *
     * @param isRefilling the source of {@link SnapshotUpdate#refilling}
     * @param markPauses adds the current pauses to a snapshot
     * @param firstReader gets each snapshot before anyone else can see it
     */
    public InProcessSnapshotPublisher(
            Vertx vertx,
            GossipAddresses addresses,
            Predicate<NodeIdentity> isRefilling,
            UnaryOperator<ClusterPicture> markPauses,
            Consumer<SnapshotUpdate> firstReader) {
        readers = readers(vertx, addresses);
        this.isRefilling = isRefilling;
        this.markPauses = markPauses;
        this.firstReader = firstReader;
    }

    /** Subscribes a reader to later snapshots of any member that has the prefix. It must neither block nor throw. */
    public static Registration follow(Vertx vertx, GossipAddresses addresses, Consumer<SnapshotUpdate> reader) {
        List<Consumer<SnapshotUpdate>> readers = readers(vertx, addresses);
        readers.add(reader);
        return () -> readers.remove(reader);
    }

    /** Returns the latest snapshot as a starting point for a reader, or empty if there is none yet. */
    public Optional<SnapshotUpdate> currentUpdate() {
        return Optional.ofNullable(current);
    }

    /** Marks the member as leaving, so that new readers no longer get its snapshot. */
    public void leave() {
        hasLeft = true;
    }

    /** Returns whether the member has left or is leaving. */
    public boolean hasLeft() {
        return hasLeft;
    }

    /** Replaces the snapshot with one that does not follow from the previous one, and notifies readers. */
    public void reset(ClusterPicture first) {
        notifyReaders(
                markPauses.apply(first),
                null,
                refillingAmong(first.members().stream().map(MemberPicture::identity)));
    }

    /** Applies a publication to the snapshot and notifies readers. Does nothing before the first snapshot. */
    public void apply(ClusterPublication publication) {
        SnapshotUpdate before = current;
        if (before == null) {
            return;
        }
        Set<NodeIdentity> refilling = before.refilling();
        if (publication instanceof KeysPublication keys && keys.reset() && isRefilling.test(keys.node())) {
            refilling =
                    Stream.concat(refilling.stream(), Stream.of(keys.node())).collect(Collectors.toUnmodifiableSet());
        }
        ClusterPicture next = before.picture().after(publication);
        notifyReaders(
                publication instanceof MembersPublication ? markPauses.apply(next) : next, publication, refilling);
    }

    /** Notifies readers if refills have ended. Call this between protocol steps, when the snapshot has all that the node has. */
    public void checkRefills() {
        SnapshotUpdate before = current;
        if (before != null
                && !before.refilling().isEmpty()
                && !before.refilling().stream().allMatch(isRefilling)) {
            notifyReaders(before.picture(), null, refillingAmong(before.refilling().stream()));
        }
    }

    private Set<NodeIdentity> refillingAmong(Stream<NodeIdentity> members) {
        return members.filter(isRefilling).collect(Collectors.toUnmodifiableSet());
    }

    private void notifyReaders(
            ClusterPicture next, @Nullable ClusterPublication publication, Set<NodeIdentity> refilling) {
        SnapshotUpdate update = new SnapshotUpdate(this, next, publication, refilling);
        firstReader.accept(update);
        current = update;
        readers.forEach(reader -> reader.accept(update));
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
