/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.maps.MapHealthCheck;
import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.cluster.internal.status.MemberNamesAbbreviator;
import io.gossip.common.internal.seeds.SeedSearch;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Holds a leaving member back until a member that is ready and stays has its map entries.
 *
 * <p>A member that leaves too does not count, or two would hand their entries to each other. The failure detector does
 * not decide who could take them either: a member that was declared dead may only be paused, and a seed node that has
 * just restarted is not known at all. So this member waits while another may stay and is live or was so recently, and it
 * asks its seed nodes before it concludes that there is none. That takes half a second, so a whole cluster stops quickly.
 *
 * <p>Every leave without a taker logs that entries may be lost. It also fails, if a member that was worth waiting for
 * has not taken them. A machine that was lost long ago stays listed, and must not fail the stop of a cluster.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class LeaveMapHandoverBarrier {
    /** The wait without progress. It outlasts the switch to the gossip fallback. */
    private static final long STALL_TIMEOUT_MILLIS = 10_000;

    /** The handover waits for pending writes, so a writer that never stops is rejected after this time. */
    private static final long WRITE_GRACE_MILLIS = STALL_TIMEOUT_MILLIS / 2;

    /** Below the 30 s that Kubernetes gives a pod by default. */
    private static final long TIMEOUT_MILLIS = 25_000;

    /** A member that has been unreachable for longer is unlikely to return within the wait. */
    private static final long RECENT_MILLIS = 60_000;

    /** The time that a newly listed member has to become live. Otherwise it was dead before this member heard of it. */
    private static final long NEWLY_LISTED_MILLIS = 3_000;

    private static final Duration CONFIRMATION_ROUND = Duration.ofSeconds(1);

    private final Context context;
    private final GossipNode node;
    private final MapReplicationRuntime maps;
    private final ClusterManagerStatusRecorder statusRecorder;
    private final Promise<Void> passed = Promise.promise();
    private final SeedSearch seeds;
    private final long startMillis;

    private LeaveMapHandoverBarrier(
            Context context, GossipNode node, MapReplicationRuntime maps, ClusterManagerStatusRecorder statusRecorder) {
        this.context = context;
        this.node = node;
        this.maps = maps;
        this.statusRecorder = statusRecorder;
        this.startMillis = maps.replica().runningMillis();
        this.seeds = new SeedSearch(node);
    }

    /** {@return completes when the member may stop; fails with a {@link TimeoutException} as described above} */
    static Future<Void> await(
            Context context, GossipNode node, MapReplicationRuntime maps, ClusterManagerStatusRecorder statusRecorder) {
        LeaveMapHandoverBarrier barrier = new LeaveMapHandoverBarrier(context, node, maps, statusRecorder);
        maps.replica().markLeaving();
        maps.fallback().markLeaving();
        barrier.poll();
        return barrier.passed.future().andThen(ended -> maps.seal());
    }

    private void poll() {
        node.withState(access -> {
                    check(access);
                    return null;
                })
                .onFailure(passed::tryFail);
    }

    private void check(ClusterAccess access) {
        if (maps.isClosed() || !maps.isReady()) {
            passed.complete();
            return;
        }
        MapReplicator replica = maps.replica();
        List<GossipedReplicationPeerInfo> staying = staying();
        boolean hasNothingToLose = maps.store().seen().isEmpty();
        boolean mayHoldWrites = !maps.isUpToDate();
        if (!mayHoldWrites && (hasNothingToLose || isTaken(replica.handOver()))) {
            passed.complete();
            return;
        }
        long now = replica.runningMillis();
        if (!mayHoldWrites && now - startMillis > WRITE_GRACE_MILLIS) {
            maps.seal();
        }
        boolean isAskingSeeds =
                seeds.poll(access, staying.stream().noneMatch(GossipedReplicationPeerInfo::isLive), now);
        Set<NodeIdentity> readers = staying.stream()
                .filter(GossipedReplicationPeerInfo::isReady)
                // A full member acknowledges gossip keys even if it drops their entries.
                .filter(member ->
                        LocalMapEntryStore.isWithinCapacity(maps.store().bytes(), member.limitBytes()))
                .map(GossipedReplicationPeerInfo::identity)
                .filter(maps.fallback().readers()::contains)
                .collect(Collectors.toSet());
        if (now - Math.max(startMillis, replica.status().lastTransferMillis()) > STALL_TIMEOUT_MILLIS
                || now - startMillis > TIMEOUT_MILLIS
                || (!isAskingSeeds && staying.stream().noneMatch(this::isWorthWaitingFor))) {
            leaveWithoutTaker(staying);
        } else if (!mayHoldWrites && !readers.isEmpty() && !maps.fallback().hasWork()) {
            awaitFallback(readers);
        } else {
            pollLater();
        }
    }

    private void pollLater() {
        TimerHandleFactory.setTimer(context, SeedSearch.POLL_MILLIS, this::poll);
    }

    /** {@return the other members with a cluster manager that are neither leaving nor gone} */
    private List<GossipedReplicationPeerInfo> staying() {
        List<NodeIdentity> leaving = maps.replica().status().leavingPeers();
        return maps.others().stream()
                .filter(member -> member.intendsToStay() && !leaving.contains(member.identity()))
                .toList();
    }

    private boolean isWorthWaitingFor(GossipedReplicationPeerInfo member) {
        long limitMillis = member.wasLive() ? RECENT_MILLIS : NEWLY_LISTED_MILLIS;
        return member.isLive() || maps.nowMillis() - member.changedAtMillis() < limitMillis;
    }

    /** {@return whether one of the members that have the entries stays} */
    private boolean isTaken(List<NodeIdentity> holders) {
        return maps.others().stream().anyMatch(member -> member.intendsToStay() && holders.contains(member.identity()));
    }

    private void awaitFallback(Set<NodeIdentity> readers) {
        maps.seal(); // the readers confirm only the current version
        node.awaitKnown(maps.fallbackVersion(), readers, CONFIRMATION_ROUND)
                .onFailure(passed::fail)
                .onSuccess(late -> {
                    // A reader that is declared dead meanwhile is not late, but has confirmed nothing.
                    List<NodeIdentity> holders = readers.stream()
                            .filter(reader -> !late.contains(reader)
                                    && maps.fallback().readers().contains(reader))
                            .toList();
                    boolean isPartial = maps.fallback().omitted() > 0;
                    if (!isTaken(holders)
                            || (isPartial && isTaken(maps.replica().status().synchronizedPeers()))) {
                        pollLater(); // a connected peer can still take all entries
                    } else if (isPartial) {
                        fail(maps.fallback().omitted()
                                + " entries are not handed over, because they exceed the size limits of the gossip fallback. "
                                + MapHealthCheck.fallbackReason(maps));
                    } else {
                        passed.complete();
                    }
                });
    }

    private void leaveWithoutTaker(List<GossipedReplicationPeerInfo> staying) {
        List<NodeIdentity> awaited = staying.stream()
                .filter(this::isWorthWaitingFor)
                .map(GossipedReplicationPeerInfo::identity)
                .toList();
        if (!awaited.isEmpty() && !maps.store().seen().isEmpty()) {
            fail(MemberNamesAbbreviator.of(awaited)
                    + " did not confirm them in time. Check that they are running, their load, their max-map-bytes"
                    + " and the TCP peer port (peer-port), and stop members one at a time");
            return;
        }
        boolean mayNeedRemovals = !staying.isEmpty() || maps.store().isMemberAbsent();
        if (maps.store().bytes() > 0 || (mayNeedRemovals && !maps.store().seen().isEmpty())) {
            warn("it knows no reachable member that stays. This is normal when the whole cluster stops;"
                    + " otherwise stop a member only while another one is ready");
        }
        passed.complete();
    }

    private void fail(String reason) {
        statusRecorder.countTimeout(Operation.LEAVE);
        passed.fail(new TimeoutException(warn(reason)));
    }

    private static String warn(String reason) {
        String message = "This member leaves although map entries may be lost: " + reason;
        ClusterManagerStatusRecorder.LOG.log(Level.WARNING, message);
        return message;
    }
}
