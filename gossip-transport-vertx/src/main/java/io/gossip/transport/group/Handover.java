/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.group;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets a node hand its part in consistent data over before it says goodbye. Thread-safe. */
public final class Handover {
    private final Future<Void> ended;
    private volatile @Nullable GroupPart part;

    /** {@code ended} completes when the node has stopped; then nothing can be handed over any more. */
    public Handover(Future<Void> ended) {
        this.ended = ended;
    }

    public void takePart(GroupPart taken) {
        part = taken;
    }

    public Optional<GroupPart> part() {
        return Optional.ofNullable(part);
    }

    /** Says goodbye afterwards, whether the handover succeeded or not. */
    public Future<Void> before(Supplier<Future<Void>> goodbye) {
        GroupPart taken = part;
        return taken == null || ended.isComplete()
                ? goodbye.get()
                : taken.leave().transform(left -> goodbye.get());
    }
}
