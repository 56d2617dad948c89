/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows a view what a program answers and publishes at the addresses of a member that does not run in this Vert.x. Ends when one
 * does. Confined to the context of the view.
 */
final class ExternalMemberFollower {
    private static final long RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final GossipAddresses addresses;
    private final Consumer<SnapshotUpdate> view;
    private final List<MessageConsumer<ClusterPublication>> publications;
    private @Nullable ClusterPicture picture;
    private long heard;
    private boolean closed;

    ExternalMemberFollower(Vertx vertx, GossipAddresses addresses, Consumer<SnapshotUpdate> view) {
        this.vertx = vertx;
        this.addresses = addresses;
        this.view = view;
        publications = Stream.of(addresses.members(), addresses.keys())
                .map(address -> vertx.eventBus()
                        .<ClusterPublication>localConsumer(address, message -> published(message.body())))
                .toList();
        ask();
    }

    void close() {
        closed = true;
        publications.forEach(MessageConsumer::unregister);
    }

    private boolean isOver() {
        if (!closed && LocalMember.isHere(vertx, addresses)) {
            close();
        }
        return closed;
    }

    private void ask() {
        if (!isOver()) {
            GossipService.create(vertx, addresses.prefix())
                    .snapshot()
                    .onComplete(this::answered, failure -> vertx.setTimer(RETRY_MILLIS, timer -> ask()));
        }
    }

    private void answered(ClusterPicture answer) {
        if (!isOver()) {
            show(answer, null);
            if (heard > answer.sequence()) { // what was published meanwhile was not kept
                ask();
            }
        }
    }

    private void published(ClusterPublication publication) {
        heard = publication.sequence();
        ClusterPicture before = isOver() ? null : picture;
        if (before != null && heard == before.sequence() + 1) {
            show(before.after(publication), publication);
        } else if (before != null) {
            picture = null;
            ask();
        }
    }

    private void show(ClusterPicture next, @Nullable ClusterPublication publication) {
        picture = next;
        view.accept(new SnapshotUpdate(this, next, publication));
    }
}
