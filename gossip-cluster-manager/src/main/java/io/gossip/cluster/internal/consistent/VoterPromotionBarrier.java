/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.consistent;

import io.gossip.common.internal.status.VoterReadiness;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Delays a start while the Raft group needs this member as a voter, and reports it if that takes too long. Thread-safe. */
public final class VoterPromotionBarrier {
    /** The leader replaces a voter after 5 s of silence. */
    private static final long TIMEOUT_SECONDS = 10;

    private volatile boolean isOverdue;

    /** Must be called after the node has joined the group. Succeeds after the time limit at the latest. */
    public Future<Void> await(GossipNode node) {
        Future<Void> promoted = NodeInternals.of(node)
                .extension(VoterReadiness.class)
                .orElseThrow()
                .awaitVoters();
        return promoted.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).recover(failure -> {
            if (!(failure instanceof TimeoutException)) {
                return Future.failedFuture(failure);
            }
            isOverdue = true;
            promoted.onComplete(ended -> isOverdue = false);
            return Future.succeededFuture();
        });
    }

    public Optional<Problem> problem() {
        return isOverdue
                ? Optional.of(new Problem(
                        Kind.MISSING_VOTER,
                        "The Raft group lacks a voter that responds to this member, and has not replaced it within "
                                + TIMEOUT_SECONDS
                                + " s. Stop no other member until this problem has ended. If it lasts,"
                                + " check 'gossip group status', and that the members reach each other's peer-port"))
                : Optional.empty();
    }
}
