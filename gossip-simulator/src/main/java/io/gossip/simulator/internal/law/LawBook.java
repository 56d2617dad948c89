/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Input;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.simulator.law.RunWaiverTotals;
import io.gossip.simulator.law.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The checker for the invariants ("laws") of a simulation run. It observes what engines send and report, and never
 * reads their internals. Members are identified by their numbers, which start at 1.
 *
 * <p>Some invariants require a full replica of a member's snapshot. They are checked only for <i>watched</i> members:
 * all members in a small run, and a sample in a large one.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class LawBook {
    /** An engine handles any input without throwing an exception. */
    public static final String TOTAL = "total";
    /** No member sends to its own address. */
    public static final String NO_MESSAGE_TO_SELF = "no-message-to-self";
    /** No datagram exceeds the configured size. */
    public static final String DATAGRAM_SIZE = "datagram-size";
    /** The numbers of listed members, unverified members and stored bytes stay within the configured limits. */
    public static final String BOUNDED_MEMORY = "bounded-memory";
    /**
     * Only members that are not live are evicted, they stay evicted until they are live, and their keys never block a
     * write.
     */
    public static final String LIVE_MEMBERS_FIRST = "live-members-first";
    /** Every entry in a copy of a member's state was written by that member, at that version. */
    public static final String OWN_STATE = "own-state";
    /**
     * A copy that claims to include the latest write of a key holds no earlier write, and holds that write if it is an
     * ordinary value.
     */
    public static final String NOTHING_OVERLOOKED = "nothing-overlooked";
    /** The pair (last GC version, max version) of a listed member never decreases. */
    public static final String VERSIONS_NEVER_DECREASE = "versions-never-decrease";
    /** A member that has seen a key deleted never sees it again with that version or an older one. */
    public static final String NO_RESURRECTION_OF_KEYS = "no-resurrection-of-keys";
    /** A removed member is listed again only with a greater heartbeat, or while it runs. */
    public static final String NO_RESURRECTION_OF_MEMBERS = "no-resurrection-of-members";
    /** Applying the subsequent events to a snapshot yields the next snapshot. */
    public static final String SNAPSHOT_PLUS_EVENTS = "snapshot-plus-events";
    /**
     * A member pushes only updates that are new to it, to a few peers, and no more often than its push pause allows.
     */
    public static final String PACED_PUSHES = "paced-pushes";
    /** A member's heartbeat counts its rounds, SYNs and SYN-ACKs, but not the pushes that it receives. */
    public static final String HEARTBEATS = "heartbeats";
    /** Relayed heartbeats do not revive a member whose process is known to have ended. */
    public static final String GONE_STAYS_GONE = "gone-stays-gone";
    /** A member that is reported to have confirmed a write has received it. */
    public static final String CONFIRMED_IS_KNOWN = "confirmed-is-known";
    /** After the last action, all running members converge within the time that the scenario allows. */
    public static final String AGREEMENT = "agreement";
    /**
     * Convergence includes all keys. This name is used only in waivers; a violation is reported as {@link #AGREEMENT}.
     */
    public static final String AGREEMENT_ON_KEYS = "agreement-on-keys";
    /** No running member is declared dead, if the scenario requires that. */
    public static final String NO_FALSE_DEATHS = "no-false-deaths";
    /** A member that a rollout replaces is reported alive at most once, then as left, and never as dead. */
    public static final String EXACT_EVENTS = "exact-events";
    /** After a rollout, idle traffic returns to at most 1.5 times what it was before. */
    public static final String IDLE_TRAFFIC = "idle-traffic";
    /** The scenario's timed expectations are met. */
    public static final String EXPECTATION = "expectation";
    /** The same scenario produces the same run, bit for bit. */
    public static final String DETERMINISM = "determinism";

    private final ActiveInvariantWaivers waivers;
    private final ProtocolLimitWaiverTracker waiverTracker;
    private final ViolationLog log;
    private final ReplicaContentChecker replicaChecker;
    private final WriteHistoryTable histories = new WriteHistoryTable();
    private final EagerPushLimitChecker pushes;
    private final CrashedMemberRevivalChecker confirmedCrashes;
    private final WriteReceiptChecker receipts;
    private final @Nullable EventReplayChecker[] replays;
    private final boolean[] watched;
    private final int datagramBytes;
    private final int maxMembers;

    /**
     * Creates the checker for one run. Scoped waivers need calls to {@link #receiving}, {@link #received} and {@link #reviewWaivers}.
     *
     * @param members the number of members, which are numbered from 1
     * @param watchEvery the distance between watched members: 1 watches all, 2 every second one
     * @param datagramBytes the maximum datagram size, in bytes
     * @param maxMembers the maximum number of members that a member may list
     * @param waived the names of the invariants that are waived for the whole run
     * @param waivedWhereAffected the names of the invariants that are waived only for a member that a known limit of the protocol
     *     affects, and only while it does
     */
    public LawBook(
            int members,
            int watchEvery,
            int datagramBytes,
            int maxMembers,
            Set<String> waived,
            Set<String> waivedWhereAffected) {
        this.waivers = new ActiveInvariantWaivers(members, waived, waivedWhereAffected);
        this.log = new ViolationLog(waivers);
        this.replicaChecker = new ReplicaContentChecker(log, histories);
        this.waiverTracker = new ProtocolLimitWaiverTracker(waivers, histories, replicaChecker);
        this.pushes = new EagerPushLimitChecker(log, members);
        this.confirmedCrashes = new CrashedMemberRevivalChecker(log, histories);
        this.receipts = new WriteReceiptChecker(log, waivers, histories);
        this.replays = new EventReplayChecker[members + 1];
        this.watched = new boolean[members + 1];
        for (int number = 1; number <= members; number += watchEvery) {
            watched[number] = true;
        }
        this.datagramBytes = datagramBytes;
        this.maxMembers = maxMembers;
    }

    /** {@return the names of all invariants, sorted} */
    public static Set<String> names() {
        return new TreeSet<>(List.of(
                TOTAL,
                NO_MESSAGE_TO_SELF,
                DATAGRAM_SIZE,
                BOUNDED_MEMORY,
                LIVE_MEMBERS_FIRST,
                OWN_STATE,
                NOTHING_OVERLOOKED,
                VERSIONS_NEVER_DECREASE,
                NO_RESURRECTION_OF_KEYS,
                NO_RESURRECTION_OF_MEMBERS,
                SNAPSHOT_PLUS_EVENTS,
                PACED_PUSHES,
                HEARTBEATS,
                GONE_STAYS_GONE,
                CONFIRMED_IS_KNOWN,
                AGREEMENT,
                AGREEMENT_ON_KEYS,
                NO_FALSE_DEATHS,
                EXACT_EVENTS,
                IDLE_TRAFFIC,
                EXPECTATION,
                DETERMINISM));
    }

    /**
     * Returns whether a member is watched, and should therefore be passed to {@link #sampled}.
     *
     * @param number the member's number
     */
    public boolean isWatched(int number) {
        return watched[number];
    }

    /** Sets the current virtual time, in nanoseconds since the start of the run. Violations and waivers refer to it. */
    public void now(long nanos) {
        log.now(nanos);
        waivers.now(nanos);
        waiverTracker.now(nanos);
    }

    /**
     * Records a violation that the caller has detected.
     *
     * @param law the name of the invariant
     * @param text a description of what was observed
     */
    public void broken(String law, String text) {
        log.report(law, text);
    }

    /**
     * Reports that a member has started.
     *
     * @param number the member's number
     * @param own its own state
     * @param snapshot its initial snapshot of the cluster
     */
    public void started(int number, NodeSnapshot own, ClusterSnapshot snapshot) {
        pushes.started(number);
        confirmedCrashes.started(number);
        histories.started(own);
        waiverTracker.started(own.identity());
        if (watched[number]) {
            replays[number] = new EventReplayChecker(log, waivers, waiverTracker, histories, snapshot);
            receipts.watch(own.identity());
        }
    }

    /** Reports that a member has stopped. */
    public void stopped(NodeIdentity self) {
        histories.stopped(self);
        waiverTracker.stopped(self);
    }

    /** Checks a datagram that a member sends. */
    public void sent(NodeIdentity self, Effect.Send send) {
        if (send.datagram().length > datagramBytes) {
            log.report(
                    DATAGRAM_SIZE,
                    self + " sends " + send.datagram().length + " bytes, but the limit is " + datagramBytes);
        }
        if (send.target().equals(self.gossipAddress())) {
            log.report(NO_MESSAGE_TO_SELF, self + " sends to itself: " + send.purpose());
        }
    }

    /**
     * Reports the end of an engine step. The events of the step must already have been passed to {@link #changed}.
     *
     * @param number the member's number
     * @param config its configuration
     * @param localNanos its monotonic clock, in nanoseconds
     * @param effects the effects of the step
     */
    public void stepped(int number, GossipConfig config, long localNanos, List<Effect> effects) {
        pushes.stepped(number, config, localNanos, effects);
        confirmedCrashes.stepped(number, config, localNanos, effects);
        waiverTracker.stepEnded();
    }

    /**
     * Reports that a member is about to wait until the others have received all its writes.
     *
     * @param snapshot its current snapshot
     * @param timeout the maximum time to wait
     * @return the engine input that starts the wait
     */
    public Input.KnowledgeAwaited awaits(ClusterSnapshot snapshot, Duration timeout) {
        return receipts.awaits(snapshot, timeout);
    }

    /** Checks the result of a wait that has ended. */
    public void settled(Effect.KnowledgeSettled settled) {
        receipts.settled(settled);
    }

    /**
     * Reports that a member is about to learn that a process has ended.
     *
     * @param number the number of the member that learns it
     * @param gone the member whose process has ended
     * @param localNanos the monotonic clock of the member that learns it, in nanoseconds
     */
    public void processGone(int number, NodeIdentity gone, long localNanos) {
        confirmedCrashes.processGone(number, gone, localNanos);
    }

    /**
     * Reports that a member is about to process a datagram.
     *
     * @param number the member's number
     * @param source the source address of the datagram
     */
    public void heard(int number, GossipAddress source) {
        confirmedCrashes.heard(number, source);
    }

    /**
     * Reports the true origin of the datagram that a member processes in its next step. The origin decides which scoped waivers
     * the step opens.
     *
     * @param number the number of the member that processes the datagram
     * @param receiver its identity
     * @param source the source address of the datagram
     * @param sender the member that sent it, or null if an attacker did
     */
    public void receiving(int number, NodeIdentity receiver, GossipAddress source, @Nullable NodeIdentity sender) {
        waiverTracker.receiving(receiver, source, sender);
        if (sender == null) {
            receipts.forged(receiver, source);
            return;
        }
        EventReplayChecker replay = replays[number];
        if (replay != null && replay.hasRemoved(sender)) {
            waiverTracker.receivingFromRemoved(receiver, sender);
        }
    }

    /**
     * Reports that a member has processed a datagram. A new heartbeat from its owner's address or from a seed node verifies the
     * owner, and an attacker at another address must then be unable to change the receiver's copy.
     *
     * @param receiver the member
     * @param source the source address of the datagram
     * @param isSeed whether that is the address of a seed node
     * @param heartbeats returns the heartbeat that the receiver has accepted for an identity, or 0 if it has none
     */
    public void received(
            NodeIdentity receiver, GossipAddress source, boolean isSeed, ToLongFunction<NodeIdentity> heartbeats) {
        waiverTracker.received(receiver, source, isSeed, heartbeats);
    }

    /**
     * Closes the scoped waivers whose cause has ended. A run calls this method periodically.
     *
     * @param copiesOf returns the copies of an identity's state that running members hold
     * @param drainedAtNanos the virtual time by which all datagrams sent so far will have been processed, or
     *     {@link Long#MAX_VALUE} if that is unknown
     */
    public void reviewWaivers(Function<NodeIdentity, List<NodeSnapshot>> copiesOf, long drainedAtNanos) {
        waiverTracker.review(copiesOf, drainedAtNanos);
        receipts.reviewWaivers();
    }

    /**
     * Returns whether an invariant is currently waived for the state of a member.
     *
     * @param invariant the name of the invariant
     * @param subject the member whose state is checked
     */
    public boolean isWaived(String invariant, NodeIdentity subject) {
        return waivers.covers(invariant, subject);
    }

    /** {@return the extent to which invariants have been waived so far} */
    public RunWaiverTotals waiverTotals() {
        return waivers.totals();
    }

    /**
     * Checks an event that a member has emitted.
     *
     * @param number the member's number
     * @param self its identity
     * @param event the event
     */
    public void changed(int number, NodeIdentity self, ClusterEvent event) {
        switch (event) {
            case ClusterEvent.KeysChanged keys -> {
                pushes.learnt(number, keys);
                if (keys.identity().equals(self)) {
                    histories.changed(keys);
                } else {
                    waiverTracker.copyChanged(self, keys);
                    replicaChecker.checkChange(self, keys);
                }
            }
            case ClusterEvent.MemberRemoved _ -> waiverTracker.removed(self, event.identity());
            case ClusterEvent.MemberJoined _ -> waiverTracker.joined(self, event.identity());
            case ClusterEvent.MemberAlive _, ClusterEvent.MemberDead _, ClusterEvent.MemberLeft _ -> {}
        }
        receipts.changed(self, event);
        EventReplayChecker replay = replays[number];
        if (replay != null) {
            replay.apply(event);
        }
    }

    /**
     * Checks a sample of a member's state.
     *
     * @param number the member's number
     * @param snapshot its current snapshot
     * @param stats its counters
     */
    public void sampled(int number, ClusterSnapshot snapshot, EngineStats stats) {
        EventReplayChecker replay = replays[number];
        if (replay != null) {
            replay.compare(snapshot);
        }
        for (MemberSnapshot member : snapshot.members()) {
            replicaChecker.checkCopy(snapshot.self(), member.node());
        }
        EagerPushLimitChecker.checkHeartbeat(log, snapshot, stats);
        int listed = stats.members().live()
                + stats.members().dead()
                + stats.members().left();
        if (listed > maxMembers || stats.hearsay() > maxMembers) {
            log.report(
                    BOUNDED_MEMORY,
                    snapshot.self() + " lists " + listed + " members and " + stats.hearsay()
                            + " unverified members, but the limit is " + maxMembers);
        }
    }

    /**
     * Checks that a member stays within its state limit.
     *
     * @param config its configuration
     * @param stats its counters
     */
    public void bounded(GossipConfig config, EngineStats stats) {
        if (stats.stateBytes() > config.maxStateBytes()) {
            log.report(
                    BOUNDED_MEMORY,
                    config.self() + " holds " + stats.stateBytes() + " bytes, but the limit is "
                            + config.maxStateBytes());
        }
    }

    /**
     * Checks that a member was right to reject a local write because of the state limit.
     *
     * @param config its configuration
     * @param snapshot its current snapshot
     */
    public void rejectedWrite(GossipConfig config, ClusterSnapshot snapshot) {
        for (MemberSnapshot member : snapshot.members()) {
            if (member.state() != MemberState.LIVE && !member.node().entries().isEmpty()) {
                log.report(
                        LIVE_MEMBERS_FIRST,
                        config.self() + " rejects a write while it holds keys of " + member.identity()
                                + ", which is not live");
            }
        }
    }

    /** {@return the first 20 violations, in the order in which they were detected} */
    public List<Violation> violations() {
        return log.violations();
    }

    /** {@return the total number of violations, without waived ones} */
    public long count() {
        return log.count();
    }

    /** {@return the number of violations that a waiver covered} */
    public long excusedCount() {
        return log.waivedCount();
    }
}
