/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.eventbus.EventBusMemberAndConsumerRegistry;
import io.gossip.cluster.internal.eventbus.JoinAcknowledgement;
import io.gossip.cluster.internal.maps.MapHealthCheck;
import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.cluster.internal.status.MemberNamesAbbreviator;
import io.gossip.common.internal.seeds.SeedProbe;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.signature.SignatureForm;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Holds a joining member back until it has the event bus registrations and the map entries of the other members.
 *
 * <p>It has a member's registrations when that member's {@link JoinAcknowledgement} names it. It has the entries when it has
 * synchronized over TCP, or when the member has published them through the gossip fallback. A member that knows that it
 * lacks either fails to join. A member that finds no other member, or fewer than the others see, joins and reports
 * that.
 *
 * <p>A seed name that is still being looked up may lead to the members that have the entries. Unless a ready member is
 * known, the join therefore waits for the first lookup, and then for a response from the addresses that it has found.
 *
 * <p>Timeouts count the replica's running time, so a pause of this process is not mistaken for a failure of other
 * members.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class JoinSyncBarrier {
    private static final long POLL_MILLIS = 10;

    /**
     * The wait for a seed node that has not responded although others have. It may be starting, and know more members.
     */
    private static final long SEED_TIMEOUT_MILLIS = 200;

    /** The wait for a member that may have entries, when only joining members or those without a cluster manager respond. */
    private static final long BUS_TIMEOUT_MILLIS = 1_000;

    /** The wait for members that have not been heard from at all. */
    private static final long DISCOVERY_TIMEOUT_MILLIS = 3_000;

    /** The wait for the first lookup of the seed names. */
    private static final long LOOKUP_TIMEOUT_MILLIS = 5_000;

    /** The wait for a live member's data, without progress. It outlasts the detection of a failed member. */
    private static final long STALL_TIMEOUT_MILLIS = 30_000;

    /** The wait for a member whose keys keep changing although it never acknowledges the join. */
    private static final long ACKNOWLEDGEMENT_TIMEOUT_MILLIS = 300_000;

    /** After this time, the members that only others had seen have either appeared or been declared dead. */
    private static final long INCOMPLETE_MILLIS = 60_000;

    private final Context context;
    private final GossipNode node;
    private final EventBusMemberAndConsumerRegistry members;
    private final MapReplicationRuntime maps;
    private final ClusterManagerStatusRecorder statusRecorder;
    private final SameHostDiscovery local;
    private final SeedProbe seeds;
    private final Promise<Void> passed = Promise.promise();
    private final Set<NodeIdentity> ignoredBy = new HashSet<>();
    private long startMillis;
    private long lastProgressMillis;
    private long lastArrivalMillis;
    private long discoveryStartMillis;
    private long lastLookupMillis;
    private int maxPresent;
    private boolean isAlone;
    private int expectedMembers;

    JoinSyncBarrier(
            Context context,
            GossipNode node,
            EventBusMemberAndConsumerRegistry members,
            MapReplicationRuntime maps,
            ClusterManagerStatusRecorder statusRecorder) {
        this.context = context;
        this.node = node;
        this.members = members;
        this.maps = maps;
        this.statusRecorder = statusRecorder;
        this.local = new SameHostDiscovery(context, node);
        this.seeds = new SeedProbe(node);
    }

    /** {@return completes when the member may serve requests; fails with the reason if it lacks data} */
    Future<Void> await() {
        startMillis = now();
        lastProgressMillis = startMillis;
        discoveryStartMillis = startMillis;
        lastLookupMillis = startMillis;
        local.start().onSuccess(checked -> poll()).onFailure(passed::tryFail);
        return passed.future();
    }

    private long now() {
        return maps.replica().runningMillis();
    }

    private void poll() {
        node.withState(this::check).onFailure(passed::tryFail).onSuccess(isOver -> {
            if (isOver) {
                passed.tryComplete();
            } else {
                TimerHandleFactory.setTimer(context, POLL_MILLIS, this::poll);
            }
        });
    }

    private boolean check(ClusterAccess access) {
        if (maps.isClosed()) {
            throw failure("this member was closed during the join."
                    + " If that was not intended, look for an earlier error in the log," + " and start it again");
        }
        List<NodeIdentity> live = access.liveNodes();
        local.observe(live);
        boolean hasSilentSeeds = seeds.poll(access);
        long now = now();
        int present = members.present().size();
        boolean hasNewEntries = maps.fallback().takeProgress();
        boolean hasNewKeys = members.takeProgress() || hasNewEntries;
        lastArrivalMillis = present > maxPresent ? now : lastArrivalMillis;
        if (present > maxPresent || (hasNewKeys && now - startMillis < ACKNOWLEDGEMENT_TIMEOUT_MILLIS)) {
            lastProgressMillis = now;
        }
        maxPresent = Math.max(present, maxPresent);
        // A live member may be a cluster manager whose keys have not arrived. On a slow link, map entries delay them.
        discoveryStartMillis = live.size() > present && !hasNewEntries ? discoveryStartMillis : now;
        boolean knowsReadyMember = maps.others().stream().anyMatch(member -> member.isPresent() && member.isReady());
        boolean isLookingUp = now - startMillis < LOOKUP_TIMEOUT_MILLIS
                && !NodeInternals.of(node).hasLookedUpSeeds()
                && !knowsReadyMember;
        lastLookupMillis = isLookingUp ? now : lastLookupMillis;
        if (present == 1) {
            return mayStartAlone(now);
        }
        long stalledMillis =
                now - Math.max(lastProgressMillis, maps.replica().status().lastTransferMillis());
        if (stalledMillis > DISCOVERY_TIMEOUT_MILLIS && isIgnoredAsUnsigned(access)) {
            return true;
        }
        if (maps.fallback().isActive() && access.stats().incompleteMembers() > 0) {
            // Control keys overtake rejected data, so an acknowledgement does not show that earlier entries have
            // arrived.
            throw failure("the map entries of the gossip fallback do not fit into the gossip state."
                    + " Raise max-state-bytes, or the heap, of this member");
        }
        long seedTimeoutMillis = hasSilentSeeds && !knowsReadyMember ? BUS_TIMEOUT_MILLIS : SEED_TIMEOUT_MILLIS;
        return hasRegistrations(stalledMillis)
                && hasEntries(stalledMillis)
                && !isLookingUp
                && (knowsReadyMember || live.size() <= present || !isDiscovering(now))
                && (!(hasSilentSeeds || local.hasSilentPorts()) || now - lastLookupMillis > seedTimeoutMillis)
                && knowsAllMembers(now - lastArrivalMillis);
    }

    private boolean isDiscovering(long now) {
        return now - discoveryStartMillis <= BUS_TIMEOUT_MILLIS
                && now - Math.max(lastProgressMillis, lastLookupMillis) <= DISCOVERY_TIMEOUT_MILLIS;
    }

    private boolean mayStartAlone(long now) {
        boolean hasSeeds = node.options().hasSeeds();
        if (!hasSeeds && !local.hasNeighbours()) {
            return true;
        }
        if (isDiscovering(now) || (hasSeeds && now - lastLookupMillis <= BUS_TIMEOUT_MILLIS)) {
            return false;
        }
        requireOfferedEntries();
        if (hasSeeds) { // a local port may belong to any program
            isAlone = true;
            statusRecorder.countTimeout(Operation.JOIN); // logged as the problem "alone"
        }
        return true;
    }

    /**
     * Members that verify signatures never acknowledge one without an identity key. It can still send, so it starts,
     * but is down.
     */
    private boolean isIgnoredAsUnsigned(ClusterAccess access) {
        List<NodeIdentity> missing = members.missingAcknowledgements();
        boolean allSign = missing.stream()
                .allMatch(member -> Arrays.stream(SignatureForm.values())
                        .anyMatch(
                                form -> access.getVersioned(member, form.key()).isPresent()));
        if (missing.isEmpty() || !allSign || node.options().getIdentityKey() != null) {
            return false;
        }
        ignoredBy.addAll(missing);
        statusRecorder.timedOut(
                Operation.JOIN,
                () -> "Joined without an acknowledgement from " + MemberNamesAbbreviator.of(missing)
                        + ", because members that sign their state ignore unsigned ones."
                        + " Give this member an identity-key that they list as a trusted-signer");
        return true;
    }

    private boolean hasRegistrations(long stalledMillis) {
        List<NodeIdentity> missing = members.missingAcknowledgements();
        if (!missing.isEmpty() && stalledMillis > STALL_TIMEOUT_MILLIS) {
            throw failure("the event bus registrations of " + MemberNamesAbbreviator.of(missing)
                    + " did not arrive, and nothing"
                    + " changed for " + STALL_TIMEOUT_MILLIS / 1_000 + " s. Run 'gossip doctor' to check whether large"
                    + " datagrams get through (max-datagram). Also check that those members have not reached"
                    + " max-state-bytes and, if they verify signatures, list this member's key as a trusted-signer");
        }
        return missing.isEmpty();
    }

    private boolean hasEntries(long stalledMillis) {
        if (maps.isOverCapacity() || maps.replica().isTooSmall()) {
            throw failure("the map entries of the cluster do not fit into "
                    + maps.store().limitBytes() + " bytes. Raise max-map-bytes, or the heap, of this member");
        }
        boolean hasFullCopy = maps.replica().hasFullCopy();
        List<GossipedReplicationPeerInfo> peers = maps.replica().status().unsynchronizedPeers().stream()
                .map(maps::member)
                .filter(Objects::nonNull)
                .toList();
        for (GossipedReplicationPeerInfo peer : peers) {
            String name = "member " + peer.identity().nodeId();
            if (maps.fallback().isServedBy(peer)) {
                if (peer.hasOmittedEntries() && !hasFullCopy) {
                    throw failure(name + " is unreachable at " + MapHealthCheck.peerPort(peer)
                            + ", and the gossip fallback"
                            + " cannot carry all map entries. Allow that port between the members (peer-port)");
                }
            } else if (stalledMillis <= STALL_TIMEOUT_MILLIS) {
                return false;
            } else if (hasFullCopy) {
                statusRecorder.timedOut(
                        Operation.JOIN,
                        () -> "Joined with the map entries of other members, because " + name + " did not respond at "
                                + MapHealthCheck.peerPort(peer) + ". Check that it is running,"
                                + " and that this port (peer-port) is open between the members");
            } else {
                throw failure("the map entries of " + name + " did not arrive, and nothing changed for "
                        + STALL_TIMEOUT_MILLIS / 1_000
                        + " s. Check that it is not paused or overloaded, and that this member can reach "
                        + MapHealthCheck.peerPort(peer) + " (peer-port)");
            }
        }
        if (peers.isEmpty()) {
            requireOfferedEntries();
        }
        return true;
    }

    /**
     * The members may only be partitioned away. If they have really ended, no entries are offered at the next start,
     * which succeeds.
     */
    private void requireOfferedEntries() {
        if (maps.replica().lacksOfferedEntries()) {
            throw failure(
                    "the members that have the map entries stopped" + " or became unreachable before this member had"
                            + " received them all. Check the network,"
                            + " and start this member again; if they have all stopped,"
                            + " it starts with empty maps. In a rolling update,"
                            + " stop a member only after its replacement is ready");
        }
    }

    private boolean knowsAllMembers(long stalledMillis) {
        int seenByOthers = members.largestReportedSize();
        int present = members.present().size();
        if (seenByOthers <= present) {
            return true;
        }
        if (stalledMillis <= DISCOVERY_TIMEOUT_MILLIS) {
            return false;
        }
        expectedMembers = seenByOthers;
        statusRecorder.timedOut(
                Operation.JOIN,
                () -> "Joined after hearing from only " + present + " of " + seenByOthers
                        + " members. No action is needed if a member has just failed;"
                        + " otherwise check the UDP port between all members");
        return true;
    }

    private static IllegalStateException failure(String reason) {
        return new IllegalStateException("Cannot join the cluster: " + reason);
    }

    /** {@return the degraded state in which the member joined, while it lasts} */
    Optional<Problem> problem() {
        int present = members.present().size();
        isAlone &= present == 1;
        if (present >= expectedMembers || now() - lastProgressMillis > INCOMPLETE_MILLIS) {
            expectedMembers = 0;
        }
        if (!ignoredBy.isEmpty()) {
            ignoredBy.retainAll(members.onBus(ignoredBy));
            maps.replica().status().synchronizedPeers().forEach(ignoredBy::remove);
            return Optional.of(new Problem(
                    Kind.CONTROL_KEYS_REJECTED,
                    "Members that sign their state ignore this member, so they cannot reach its consumers and it lacks their"
                            + " map entries. Give it an identity-key that they list as a trusted-signer"));
        }
        if (isAlone) {
            return Optional.of(new Problem(
                    Kind.ALONE,
                    "No other cluster manager has responded. This is normal for the first member; otherwise check the"
                            + " seed nodes, the cluster id, the secret and the UDP port, because this member has none of"
                            + " the cluster's data"));
        }
        return expectedMembers == 0
                ? Optional.empty()
                : Optional.of(new Problem(
                        Kind.INCOMPLETE_MEMBERSHIP,
                        "This member sees " + present + " members, but another one saw " + expectedMembers
                                + ". One may have just failed; otherwise check the UDP port between all members"));
    }
}
