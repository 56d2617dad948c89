/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.health.ClusterManagerStatusRecorder;
import io.gossip.cluster.internal.logging.MemberNamesAbbreviator;
import io.gossip.cluster.internal.maps.MapHealthCheck;
import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/**
 * Holds a leaving member back until another member has its map entries.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class LeaveMapHandoverBarrier {
    private static final long POLL_MILLIS = 10;

    /** The wait without progress. It outlasts the switch to the gossip fallback. */
    private static final long STALL_TIMEOUT_MILLIS = 10_000;

    /** Below the 30 s that Kubernetes gives a pod by default. */
    private static final long TIMEOUT_MILLIS = 25_000;

    private static final Duration CONFIRMATION_ROUND = Duration.ofSeconds(1);

    private final Context context;
    private final GossipNode node;
    private final MapReplicationRuntime maps;
    private final ClusterManagerStatusRecorder statusRecorder;
    private final Promise<Void> passed = Promise.promise();
    private final long startMillis;

    private LeaveMapHandoverBarrier(
            Context context, GossipNode node, MapReplicationRuntime maps, ClusterManagerStatusRecorder statusRecorder) {
        this.context = context;
        this.node = node;
        this.maps = maps;
        this.statusRecorder = statusRecorder;
        this.startMillis = maps.replica().runningMillis();
    }

    /** {@return completes when the member may stop; fails with a {@link TimeoutException} if entries may be lost} */
    static Future<Void> await(
            Context context, GossipNode node, MapReplicationRuntime maps, ClusterManagerStatusRecorder statusRecorder) {
        LeaveMapHandoverBarrier barrier = new LeaveMapHandoverBarrier(context, node, maps, statusRecorder);
        barrier.poll();
        return barrier.passed.future();
    }

    private void poll() {
        MapReplicator replica = maps.replica();
        List<NodeIdentity> others = maps.others().stream()
                .filter(GossipedReplicationPeerInfo::isPresent)
                .map(GossipedReplicationPeerInfo::identity)
                .toList();
        long now = replica.runningMillis();
        boolean hasNothingToLose = !maps.isReady() || maps.store().seen().isEmpty();
        boolean hasHeldWrites = !maps.isUpToDate() && maps.isReady();
        if (maps.isClosed() || others.isEmpty() || (!hasHeldWrites && (hasNothingToLose || replica.handOver()))) {
            passed.complete();
        } else if (now - Math.max(startMillis, replica.status().lastTransferMillis()) > STALL_TIMEOUT_MILLIS
                || now - startMillis > TIMEOUT_MILLIS) {
            fail(MemberNamesAbbreviator.of(others)
                    + " did not confirm them in time. Check the load there and the TCP peer port"
                    + " (peer-port), and stop members one at a time");
        } else if (maps.fallback().isActive() && !maps.fallback().hasWork()) {
            awaitFallbackReaders();
        } else {
            TimerHandleFactory.setTimer(context, POLL_MILLIS, this::poll);
        }
    }

    private void awaitFallbackReaders() {
        Set<NodeIdentity> readers = maps.fallback().readers();
        node.awaitKnown(maps.fallbackVersion(), readers, CONFIRMATION_ROUND)
                .onFailure(passed::fail)
                .onSuccess(late -> {
                    if (late.size() == readers.size()) {
                        poll();
                    } else if (maps.fallback().omitted() > 0) {
                        fail(maps.fallback().omitted()
                                + " entries are not handed over, because they exceed the size limits of the gossip fallback. "
                                + MapHealthCheck.fallbackReason(maps));
                    } else {
                        passed.complete();
                    }
                });
    }

    private void fail(String reason) {
        String message = "This member leaves although map entries may be lost: " + reason;
        statusRecorder.timedOut(Operation.LEAVE, () -> message);
        passed.fail(new TimeoutException(message));
    }
}
