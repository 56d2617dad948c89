/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.eventbus.internal.inprocess.Footprint;
import io.gossip.eventbus.internal.inprocess.ReadyTracker;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.transport.internal.node.Mailbox;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the changes of the ready members to one address, for one run of the verticle.
 *
 * <p>While the address has no consumer, it only remembers the latest update, from which the next difference starts. The differences are
 * computed by the executor. If that falls behind, it skips updates, and the next publication covers them.
 *
 * <p><b>Threads:</b> updates arrive on the node's context, and the executor must run one task at a time.
 */
public final class ReadyPublisher implements Consumer<SnapshotUpdate> {
    /** An update, and the last earlier one that had no consumer. */
    private record Step(SnapshotUpdate update, @Nullable SnapshotUpdate unheard) {}

    /** The members that the consumers of an address know. Consumers can outlive the verticle. */
    private static final class Published {
        volatile List<MemberPicture> members = List.of();
    }

    private final Topic<ReadyPublication, ReadyPublication> topic; // A publication also has the whole state.
    private final Published published;
    private final Mailbox<Step> mailbox;
    private @Nullable SnapshotUpdate unheard;

    // Confined to the executor.
    private final ReadyTracker tracker = new ReadyTracker("");
    private @Nullable Step last;

    public ReadyPublisher(Vertx vertx, String address, Executor executor, Function<ReadyPublication, Object> encode) {
        topic = Topic.of(vertx, address, encode, ReadyPublisher::difference);
        published = PerVertx.get(vertx, "members at " + address, Published.class, Published::new);
        mailbox = new Mailbox<>(
                executor, this::read, step -> address, Footprint.MAX_BYTES, step -> Footprint.of(step.update()));
    }

    @Override
    public void accept(SnapshotUpdate update) {
        if (topic.mayHaveConsumers()) {
            mailbox.add(new Step(update, unheard));
        } else {
            unheard = update;
            published.members = List.of();
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same update, not an equal one
    private void read(Step step) {
        Step before = last;
        last = step;
        SnapshotUpdate skipped = step.unheard();
        if (skipped != null && (before == null || skipped != before.unheard())) {
            tracker.advance(skipped);
        }
        Optional<ReadyPublication> change = tracker.advance(step.update());
        if (before == null && skipped == null && !published.members.isEmpty()) {
            List<MemberPicture> all = step.update().ready();
            change = Optional.of(
                    new ReadyPublication(step.update().picture().clusterId(), all, List.of(), published.members, all));
        }
        change.ifPresent(publication -> topic.publish(publication, Footprint.of(step.update()), publication));
        published.members = tracker.members();
    }

    private static List<ReadyPublication> difference(ReadyPublication before, ReadyPublication after) {
        return new ReadyTracker("").between(before, after).stream().toList();
    }
}
