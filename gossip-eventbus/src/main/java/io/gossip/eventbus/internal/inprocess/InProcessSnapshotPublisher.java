/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Copy;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the snapshots of a member to readers in the same Vert.x instance. It holds the one snapshot that all
 * readers share, and passes each update to them on the node's context, where they only queue it.
 *
 * <p>One protocol step gives several publications, and the member table already describes its end. So a member that becomes live or is
 * reset always counts as unsettled until the step has ended.
 *
 * <p><b>Threads:</b> it can be read from any thread. Snapshot updates are confined to the node's context.
 */
public final class InProcessSnapshotPublisher {
    /** The readers of an address prefix, which outlast the members that have it. */
    private record Readers(List<Consumer<SnapshotUpdate>> all) {}

    private final List<Consumer<SnapshotUpdate>> readers;
    private final List<Consumer<SnapshotUpdate>> ownReaders = new CopyOnWriteArrayList<>();
    private final Function<NodeIdentity, Copy> copies;
    private final UnaryOperator<ClusterPicture> markPauses;
    private final Consumer<SnapshotUpdate> firstReader;
    private volatile @Nullable SnapshotUpdate current;
    private volatile boolean hasLeft;

    /**
     * Creates a publisher that has no snapshot yet.
     *
     * @param copies the source of {@link SnapshotUpdate#refilling} and {@link SnapshotUpdate#unsettled}
     * @param markPauses adds the current pauses to a snapshot
     * @param firstReader gets each snapshot before anyone else can see it
     */
    public InProcessSnapshotPublisher(
            Vertx vertx,
            GossipAddresses addresses,
            Function<NodeIdentity, Copy> copies,
            UnaryOperator<ClusterPicture> markPauses,
            Consumer<SnapshotUpdate> firstReader) {
        readers = readers(vertx, addresses);
        this.copies = copies;
        this.markPauses = markPauses;
        this.firstReader = firstReader;
    }

    /** Subscribes a reader to later snapshots of any member that has the prefix. It must neither block nor throw. */
    public static Registration follow(Vertx vertx, GossipAddresses addresses, Consumer<SnapshotUpdate> reader) {
        List<Consumer<SnapshotUpdate>> readers = readers(vertx, addresses);
        readers.add(reader);
        return () -> readers.remove(reader);
    }

    /** Like {@link #follow}, for the snapshots of this member only. */
    public void addReader(Consumer<SnapshotUpdate> reader) {
        ownReaders.add(reader);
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
        Map<NodeIdentity, Optional<MemberPicture>> unsettled = first.liveMembers().stream()
                .map(MemberPicture::identity)
                .filter(member -> !isSettled(member))
                .collect(Collectors.toUnmodifiableMap(member -> member, member -> Optional.empty()));
        notifyReaders(
                markPauses.apply(first),
                null,
                refillingAmong(first.members().stream().map(MemberPicture::identity)),
                unsettled);
    }

    /** Applies a publication to the snapshot and notifies readers. Does nothing before the first snapshot. */
    public void apply(ClusterPublication publication) {
        SnapshotUpdate before = current;
        if (before == null) {
            return;
        }
        Set<NodeIdentity> refilling = before.refilling();
        Map<NodeIdentity, Optional<MemberPicture>> unsettled = before.unsettled();
        ClusterPicture next = before.picture().after(publication);
        if (publication instanceof MembersPublication members) {
            next = markPauses.apply(next);
            unsettled = unsettledAfter(members, unsettled, next);
        } else if (publication instanceof KeysPublication keys && keys.reset()) {
            NodeIdentity member = keys.node();
            if (isRefilling(member)) {
                refilling =
                        Stream.concat(refilling.stream(), Stream.of(member)).collect(Collectors.toUnmodifiableSet());
            }
            if (next.member(member).filter(MemberPicture::isLive).isPresent()) {
                unsettled = new HashMap<>(unsettled);
                unsettled.put(member, before.ready(member));
            }
        }
        notifyReaders(next, publication, refilling, unsettled);
    }

    private static Map<NodeIdentity, Optional<MemberPicture>> unsettledAfter(
            MembersPublication change, Map<NodeIdentity, Optional<MemberPicture>> before, ClusterPicture next) {
        Map<NodeIdentity, Optional<MemberPicture>> after = new HashMap<>();
        Stream.concat(before.keySet().stream(), change.alive().stream())
                .flatMap(identity -> next.member(identity).stream())
                .filter(MemberPicture::isLive)
                .forEach(member -> after.put(
                        member.identity(),
                        before.getOrDefault(member.identity(), Optional.empty())
                                .map(kept -> PictureInternals.withPauseOf(kept, member))
                                .filter(next::isReady)));
        return after;
    }

    /** Notifies readers if transfers of keys have ended. Call this between protocol steps, when the snapshot has all that the node has. */
    public void checkTransfers() {
        SnapshotUpdate before = current;
        if (before == null
                || (before.refilling().isEmpty() && before.unsettled().isEmpty())) {
            return;
        }
        if (!before.refilling().stream().allMatch(this::isRefilling)
                || before.unsettled().keySet().stream().anyMatch(this::isSettled)) {
            Map<NodeIdentity, Optional<MemberPicture>> unsettled = new HashMap<>(before.unsettled());
            unsettled.keySet().removeIf(this::isSettled);
            notifyReaders(before.picture(), null, refillingAmong(before.refilling().stream()), unsettled);
        }
    }

    private boolean isRefilling(NodeIdentity member) {
        return copies.apply(member).isRefilling();
    }

    private boolean isSettled(NodeIdentity member) {
        return copies.apply(member).isSettled();
    }

    private Set<NodeIdentity> refillingAmong(Stream<NodeIdentity> members) {
        return members.filter(this::isRefilling).collect(Collectors.toUnmodifiableSet());
    }

    private void notifyReaders(
            ClusterPicture next,
            @Nullable ClusterPublication publication,
            Set<NodeIdentity> refilling,
            Map<NodeIdentity, Optional<MemberPicture>> unsettled) {
        SnapshotUpdate update = new SnapshotUpdate(this, next, publication, refilling, unsettled);
        firstReader.accept(update);
        current = update;
        readers.forEach(reader -> reader.accept(update));
        ownReaders.forEach(reader -> reader.accept(update));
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
