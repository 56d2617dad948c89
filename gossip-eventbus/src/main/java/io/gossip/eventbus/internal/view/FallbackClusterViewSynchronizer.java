/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes a cluster view over the event bus when no local member has its prefix. The source is other code that
 * replies and publishes at a member's addresses, such as a test double. This class requests a snapshot, applies the
 * publications, and requests a new snapshot after a gap. It stops as soon as a local member claims the prefix.
 *
 * <p>It subscribes only once such a source has replied. A view that merely waits for its member would otherwise queue that member's
 * first publications, and Vert.x would log a warning for each one that it discards.
 *
 * <p><b>Threads:</b> confined to the view's context.
 */
final class FallbackClusterViewSynchronizer {
    private static final long RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final Consumer<SnapshotUpdate> view;
    private List<MessageConsumer<ClusterPublication>> publications = List.of();
    private @Nullable ClusterPicture picture;
    private long lastSequence;
    private boolean closed;

    FallbackClusterViewSynchronizer(Vertx vertx, GossipAddresses addresses, Consumer<SnapshotUpdate> view) {
        this.vertx = vertx;
        this.addresses = addresses;
        this.view = view;
        requestSnapshot();
    }

    private void subscribe() {
        publications = Stream.of(addresses.members(), addresses.keys())
                .map(address -> vertx.eventBus()
                        .<ClusterPublication>localConsumer(address, message -> onPublication(message.body())))
                .toList();
        requestSnapshot(); // the first one may lack a publication from before the subscription
    }

    void close() {
        closed = true;
        publications.forEach(MessageConsumer::unregister);
    }

    private boolean closeIfReplaced() {
        if (!closed && VertxLocalMemberRegistry.isClaimed(vertx, addresses)) {
            close();
        }
        return closed;
    }

    private void requestSnapshot() {
        if (!closeIfReplaced()) {
            GossipService.create(vertx, addresses.prefix())
                    .snapshot()
                    .onComplete(this::onSnapshot, failure -> vertx.setTimer(RETRY_MILLIS, timer -> requestSnapshot()));
        }
    }

    private void onSnapshot(ClusterPicture snapshot) {
        if (closeIfReplaced()) {
            return;
        }
        if (publications.isEmpty()) {
            subscribe();
        } else {
            update(snapshot, null);
            if (lastSequence > snapshot.sequence()) { // publications are not buffered during the request
                requestSnapshot();
            }
        }
    }

    private void onPublication(ClusterPublication publication) {
        lastSequence = publication.sequence();
        ClusterPicture before = closeIfReplaced() ? null : picture;
        if (before != null && lastSequence == before.sequence() + 1) {
            update(before.after(publication), publication);
        } else if (before != null) {
            picture = null;
            requestSnapshot();
        }
    }

    private void update(ClusterPicture next, @Nullable ClusterPublication publication) {
        picture = next;
        view.accept(new SnapshotUpdate(this, next, publication, Set.of()));
    }
}
