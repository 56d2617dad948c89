/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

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
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The laws that hold in every run, judged from outside the engines. Members are told apart by number.
 *
 * <p>Some laws need a whole picture per member; these are judged for watched members only, which are all of them in small
 * runs and some in large ones.
 *
 * <p><b>Threads:</b> confined.
 */
public final class LawBook {
    /** An engine takes any input without throwing. */
    public static final String TOTAL = "total";
    /** No member sends to its own address. */
    public static final String NO_MESSAGE_TO_SELF = "no-message-to-self";
    /** No datagram is longer than configured. */
    public static final String DATAGRAM_SIZE = "datagram-size";
    /** Members, strangers, keys and bytes held stay within the configured bounds. */
    public static final String BOUNDED_MEMORY = "bounded-memory";
    /** Only members that are not live are evicted, they stay so until they are live, and their keys never block a write. */
    public static final String LIVE_MEMBERS_FIRST = "live-members-first";
    /** What anyone holds of a member is what that member wrote at that version. */
    public static final String OWN_STATE = "own-state";
    /** A copy that claims to include the latest write of a key holds no earlier one, and holds it if it is a plain value. */
    public static final String NOTHING_OVERLOOKED = "nothing-overlooked";
    /** The pair (last GC version, max version) of a listed member never decreases. */
    public static final String VERSIONS_NEVER_DECREASE = "versions-never-decrease";
    /** Who saw a key deleted never sees it again with that version or an older one. */
    public static final String NO_RESURRECTION_OF_KEYS = "no-resurrection-of-keys";
    /** A removed member is listed again only with a greater heartbeat, or while it runs. */
    public static final String NO_RESURRECTION_OF_MEMBERS = "no-resurrection-of-members";
    /** A snapshot and the events after it give the next snapshot. */
    public static final String SNAPSHOT_PLUS_EVENTS = "snapshot-plus-events";
    /** A member pushes only what is new to it, to few others, and not more often than it may. */
    public static final String PACED_PUSHES = "paced-pushes";
    /** A member's heartbeat counts its rounds, SYNs and SYN-ACKs, not what is pushed to it. */
    public static final String HEARTBEATS = "heartbeats";
    /** Whose process is known to have ended is not taken for live again because of what others tell. */
    public static final String GONE_STAYS_GONE = "gone-stays-gone";
    /** Who is said to have confirmed a write has got it. */
    public static final String CONFIRMED_IS_KNOWN = "confirmed-is-known";
    /** Once all is quiet, all running members agree within a bound. */
    public static final String AGREEMENT = "agreement";
    /** Agreement includes every key. */
    public static final String AGREEMENT_ON_KEYS = "agreement-on-keys";
    /** No running member is called dead, where the scenario says so. */
    public static final String NO_FALSE_DEATHS = "no-false-deaths";
    /** What a scenario expects comes true in time. */
    public static final String EXPECTATION = "expectation";
    /** The same scenario gives the same run, bit for bit. */
    public static final String DETERMINISM = "determinism";

    private final Waivers waivers;
    private final WaiverTracker waiverTracker;
    private final ViolationLog log;
    private final CopyChecker copies;
    private final WriteHistories histories = new WriteHistories();
    private final PushChecker pushes;
    private final ConfirmedCrashChecker confirmedCrashes;
    private final ReceiptChecker receipts;
    private final @Nullable EventReplayChecker[] replays;
    private final boolean[] watched;
    private final int datagramBytes;
    private final int maxMembers;

    /**
     * Creates the checker for one run, without scoped waivers.
     *
     * @param members the number of members, which are numbered from 1
     * @param watchEvery the distance between watched members: 1 watches all, 2 every second one
     * @param datagramBytes the maximum datagram size, in bytes
     * @param maxMembers the maximum number of members that a member may list
     * @param waived the names of the invariants that are waived for the whole run
     */
    public LawBook(int members, int watchEvery, int datagramBytes, int maxMembers, Set<String> waived) {
        this(members, watchEvery, datagramBytes, maxMembers, waived, Set.of());
    }

    /**
     * Creates the checker for one run. Scoped waivers need calls to {@link #receiving} and {@link #reviewWaivers}.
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
        this.waivers = new Waivers(members, waived, waivedWhereAffected);
        this.log = new ViolationLog(waivers);
        this.copies = new CopyChecker(log, histories);
        this.waiverTracker = new WaiverTracker(waivers, histories, copies);
        this.pushes = new PushChecker(log, members);
        this.confirmedCrashes = new ConfirmedCrashChecker(log, histories);
        this.receipts = new ReceiptChecker(log, waivers, histories);
        this.replays = new EventReplayChecker[members + 1];
        this.watched = new boolean[members + 1];
        for (int number = 1; number <= members; number += watchEvery) {
            watched[number] = true;
        }
        this.datagramBytes = datagramBytes;
        this.maxMembers = maxMembers;
    }

    /** {@return the names of all laws, sorted} */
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
                EXPECTATION,
                DETERMINISM));
    }

    /**
     * Whether a member's whole picture is kept.
     *
     * @param number from 1
     * @return whether it should be sampled
     */
    public boolean isWatched(int number) {
        return watched[number];
    }

    /** Sets the time that violations carry (virtual time since the start, ns). */
    public void now(long nanos) {
        log.now(nanos);
        waivers.now(nanos);
        waiverTracker.now(nanos);
    }

    /**
     * A violation that the run itself found.
     *
     * @param law its name
     * @param text what was seen
     */
    public void broken(String law, String text) {
        log.report(law, text);
    }

    /**
     * A member began a run.
     *
     * @param number from 1
     * @param own its own state
     * @param snapshot what it knows
     */
    public void started(int number, NodeSnapshot own, ClusterSnapshot snapshot) {
        pushes.started(number);
        confirmedCrashes.started(number);
        histories.started(own);
        waiverTracker.started(own.identity());
        if (watched[number]) {
            replays[number] = new EventReplayChecker(log, waivers, histories, snapshot);
            receipts.watch(own.identity());
        }
    }

    /** A member stopped. */
    public void stopped(NodeIdentity self) {
        histories.stopped(self);
        waiverTracker.stepEnded(); // an engine that throws stops in the middle of a step
    }

    /** A member hands out a datagram. */
    public void sent(NodeIdentity self, Effect.Send send) {
        if (send.datagram().length > datagramBytes) {
            log.report(
                    DATAGRAM_SIZE, self + " sends " + send.datagram().length + " bytes, the limit is " + datagramBytes);
        }
        if (send.target().equals(self.gossipAddress())) {
            log.report(NO_MESSAGE_TO_SELF, self + " sends to itself: " + send.purpose());
        }
    }

    /**
     * A member has done a step, and all that it reported in it was told here.
     *
     * @param number from 1
     * @param config how it is configured
     * @param localNanos its own monotonic time, ns
     * @param effects what it handed out
     */
    public void stepped(int number, GossipConfig config, long localNanos, List<Effect> effects) {
        pushes.stepped(number, config, localNanos, effects);
        confirmedCrashes.stepped(number, config, localNanos, effects);
        waiverTracker.stepEnded();
    }

    /**
     * A member is about to wait until the others know all that it has written.
     *
     * @param snapshot what it knows now
     * @return the input that begins the wait
     */
    public Input.KnowledgeAwaited awaits(ClusterSnapshot snapshot, Duration timeout) {
        return receipts.awaits(snapshot, timeout);
    }

    /** A wait is over. */
    public void settled(Effect.KnowledgeSettled settled) {
        receipts.settled(settled);
    }

    /**
     * A member is about to learn that a process has ended.
     *
     * @param number who learns it, from 1
     * @param localNanos the learner's own monotonic time, ns
     */
    public void processGone(int number, NodeIdentity gone, long localNanos) {
        confirmedCrashes.processGone(number, gone, localNanos);
    }

    /**
     * A datagram is about to be handed to a member.
     *
     * @param number from 1
     * @param source where it came from
     */
    public void heard(int number, GossipAddress source) {
        confirmedCrashes.heard(number, source);
    }

    /**
     * Reports the true origin of the datagram that a member processes in its next step. The origin decides which scoped waivers
     * the step opens.
     *
     * @param receiver the member that processes the datagram
     * @param source the source address of the datagram
     * @param sender the member that sent it, or null if an attacker did
     */
    public void receiving(NodeIdentity receiver, GossipAddress source, @Nullable NodeIdentity sender) {
        waiverTracker.receiving(source, sender);
        if (sender == null) {
            receipts.forged(receiver, source);
        }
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
    public WaiverUsage waiverUsage() {
        return waivers.usage();
    }

    /**
     * A member reports a change.
     *
     * @param number from 1
     */
    public void changed(int number, NodeIdentity self, ClusterEvent event) {
        if (event instanceof ClusterEvent.KeysChanged keys) {
            pushes.learnt(number, keys);
            if (keys.identity().equals(self)) {
                histories.changed(keys);
            } else {
                waiverTracker.copyChanged(keys);
                copies.checkChange(self, keys);
            }
        }
        receipts.changed(self, event);
        EventReplayChecker replay = replays[number];
        if (replay != null) {
            replay.apply(event);
        }
    }

    /**
     * A look at a member.
     *
     * @param number from 1
     * @param snapshot what it knows now
     * @param stats its counters
     */
    public void sampled(int number, ClusterSnapshot snapshot, EngineStats stats) {
        EventReplayChecker replay = replays[number];
        if (replay != null) {
            replay.compare(snapshot);
        }
        for (MemberSnapshot member : snapshot.members()) {
            copies.checkCopy(snapshot.self(), member.node());
        }
        PushChecker.checkHeartbeat(log, snapshot, stats);
        int listed = stats.members().live()
                + stats.members().dead()
                + stats.members().left();
        if (listed > maxMembers || stats.hearsay() > maxMembers) {
            log.report(
                    BOUNDED_MEMORY,
                    snapshot.self() + " lists " + listed + " members and " + stats.hearsay()
                            + " by hearsay, the limit is " + maxMembers);
        }
    }

    /**
     * The state bound of a member.
     *
     * @param config how it is configured
     * @param stats its counters
     */
    public void bounded(GossipConfig config, EngineStats stats) {
        if (stats.stateBytes() > config.maxStateBytes()) {
            log.report(
                    BOUNDED_MEMORY,
                    config.self() + " holds " + stats.stateBytes() + " bytes, the limit is " + config.maxStateBytes());
        }
    }

    /**
     * A member has rejected a local write because of the state limit.
     *
     * @param config how it is configured
     * @param snapshot what it knows now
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

    /** {@return the first violations, in the order in which they were seen} */
    public List<Violation> violations() {
        return log.violations();
    }

    /** {@return how many violations there were} */
    public long count() {
        return log.count();
    }

    /** {@return how many there were of excused laws} */
    public long excusedCount() {
        return log.waivedCount();
    }
}
