/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.eventbus.internal.inprocess.Footprint;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.InProcessSnapshotPublisher;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.vertx.LocalConsumers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.node.Mailbox;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Vertx;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the changes of members and keys on a pair of addresses, for one run of the verticle.
 *
 * <p>The node must wait neither for the encoding of JSON, nor, if it is a cluster manager's, for the application's interceptors. An
 * executor publishes in these cases. If that falls too far behind, it skips to the latest snapshot, and publishes the difference.
 *
 * <p><b>Threads:</b> changes arrive on the node's context, and the executor must run one task at a time.
 */
public final class BusPublisher {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(BusPublisher.class);

    private final String names;
    private final Topic<MembersPublication, SnapshotUpdate> members;
    private final Topic<KeysPublication, SnapshotUpdate> keys;
    private final Executor executor;
    private final @Nullable Mailbox<SnapshotUpdate> mailbox;
    private boolean hasSnapshot;

    // Confined to the executor.
    private @Nullable SnapshotUpdate last;

    BusPublisher(
            Vertx vertx,
            String membersAddress,
            String keysAddress,
            Function<ClusterPublication, Object> encode,
            Executor executor,
            boolean isDirect) {
        names = membersAddress + " and " + keysAddress;
        members = Topic.of(vertx, membersAddress, encode, Difference::members);
        keys = Topic.of(vertx, keysAddress, encode, Difference::keys);
        this.executor = executor;
        mailbox = isDirect
                ? null
                : new Mailbox<>(executor, this::read, update -> names, Footprint.MAX_BYTES, Footprint::of);
    }

    /**
     * Connects the snapshots of a member to all its addresses. Call this on the verticle's context, before the first snapshot.
     *
     * @return the consumer of the member's publications, which updates the snapshot first, because subscribers may read it
     */
    public static Consumer<ClusterPublication> connect(
            Vertx vertx,
            GossipAddresses addresses,
            InProcessSnapshotPublisher snapshots,
            CallerContextDispatcher callbacks,
            boolean asJson) {
        Consumer<ClusterPublication> all = snapshots::apply;
        if (!addresses.isOnBus()) {
            return all;
        }
        if (LocalConsumers.of(vertx.eventBus()).isEmpty()) {
            LOGGER.log(
                    Level.WARNING,
                    "A consumer of " + addresses.prefix() + ".* that blocks can exhaust the heap, because the queues of"
                            + " Vert.x are not accessible. On the module path, start Java with "
                            + LocalConsumers.ADD_OPENS);
        }
        Executor caller = callbacks.executor();
        snapshots.addReader(new ReadyPublisher(vertx, addresses.ready(), caller, change -> change));
        all = all.andThen(new BusPublisher(
                        vertx, addresses.members(), addresses.keys(), change -> change, caller, callbacks.isDirect())
                .follow(snapshots));
        if (!asJson) {
            return all;
        }
        // The worker also publishes, because the futures of this context can complete out of order.
        Executor worker = new BatchingWorker(vertx.getOrCreateContext());
        snapshots.addReader(new ReadyPublisher(vertx, addresses.readyJson(), worker, ReadyPublication::toJson));
        return all.andThen(new BusPublisher(
                        vertx, addresses.membersJson(), addresses.keysJson(), ClusterPublication::toJson, worker, false)
                .follow(snapshots));
    }

    /** Returns the consumer of the initial publications, which precede the first snapshot. The state limits their size. */
    Consumer<ClusterPublication> follow(InProcessSnapshotPublisher snapshots) {
        snapshots.addReader(this::add);
        return publication -> {
            if (!hasSnapshot) {
                executor.execute(() -> publish(publication, null));
            }
        };
    }

    private void add(SnapshotUpdate update) {
        if (!hasSnapshot) {
            hasSnapshot = true;
            executor.execute(() -> read(update));
        } else if (update.publication() == null) {
            return; // The snapshot is the same.
        } else if (mailbox == null) {
            read(update);
        } else if (mailbox.add(update)) {
            LOGGER.log(
                    Level.WARNING,
                    (Footprint.MAX_BYTES >> 20) + " MiB are waiting to be published on " + names
                            + ", so their consumers skip publications, and get the difference."
                            + " Check for blocked threads and slow event bus interceptors");
        }
    }

    private void read(SnapshotUpdate update) {
        SnapshotUpdate before = last;
        last = update;
        ClusterPublication publication = update.publication();
        if (before == null) {
            members.advance(update);
            keys.advance(update);
        } else if (publication != null && update.follows(before)) {
            publish(publication, update);
        } else {
            members.publishDifference(before, update, Footprint::of);
            keys.publishDifference(before, update, Footprint::of);
            Difference.members(before, update).forEach(change -> dropRemoved(change, update));
        }
    }

    private void publish(ClusterPublication publication, @Nullable SnapshotUpdate after) {
        switch (publication) {
            case KeysPublication change -> keys.publish(change, Footprint.of(change), after);
            case MembersPublication change -> {
                if (after != null) {
                    dropRemoved(change, after);
                }
                members.publish(change, Footprint.of(change), after);
            }
        }
    }

    /** A subscriber drops the keys of removed members. It must not get them later, but all of them if one returns. */
    private void dropRemoved(MembersPublication change, SnapshotUpdate after) {
        if (!change.removed().isEmpty()) {
            keys.advance(after);
            keys.amend(known -> Difference.without(change.removed(), known));
        }
    }
}
