/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.group;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node leave the Raft group before it leaves the cluster. Thread-safe.
 *
 * @deprecated This class is an implementation detail of {@code GossipNode}, and has no replacement.
 */
@Deprecated(since = "0.3.0")
public final class Handover {
    private final Future<Void> ended;
    private volatile @Nullable GroupPart part;

    /**
     * Creates a handover for a node. {@code ended} completes when the node has stopped, after which the group is not
     * left any more.
     */
    public Handover(Future<Void> ended) {
        this.ended = ended;
    }

    /** Sets the membership in the Raft group that is left first. */
    public void takePart(GroupPart current) {
        part = current;
    }

    /** Returns the membership in the Raft group, if one was set. */
    public Optional<GroupPart> part() {
        return Optional.ofNullable(part);
    }

    /** Leaves the group, and then leaves the cluster whether or not that succeeded. */
    public Future<Void> before(Supplier<Future<Void>> leaveCluster) {
        GroupPart current = part;
        return current == null || ended.isComplete()
                ? leaveCluster.get()
                : current.leave().transform(left -> leaveCluster.get());
    }
}
