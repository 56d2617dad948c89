/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import java.util.EnumSet;

/** The rules that every run must keep. */
public enum Checker {
    /** No acknowledged write to a session is lost. */
    DURABILITY,
    /** No earlier write undoes the removal of a session. */
    REMOVAL,
    /** When a write to a session is acknowledged, every serving member has it, also during faults. */
    READ_YOUR_WRITES,
    /** In the session store, no request finds a session that has ended, or gives it a new id. */
    LOGOUT,
    /** In the session store, a confirmed change lasts despite parallel requests and for as long as requests renew its session, and no flush is refused without a rival. With {@code lenient-sessions}, a parallel change of the same attribute may replace it, and is never refused. */
    PARALLEL_CHANGES,
    /** A member that becomes ready has the sessions of every seed node that it could reach, or that its settings make it wait for. */
    JOIN,
    /** The operations on consistent maps and counters are linearizable, including a last read of each. */
    LINEARIZABILITY,
    /** The running holders of a lock or a singleton never overlap, and their fencing tokens grow. */
    EXCLUSION,
    /** A keyed request is handled at most once, and gets the reply of that consumer. A key has one owner in a stable cluster. */
    KEYED_REQUESTS,
    /** Every operation of a ready member, and every graceful stop, ends within a bound, whatever the faults. */
    LATENCY,
    /** No start, stop or operation fails at a member that reaches the members that it needs. */
    AVAILABILITY,
    /** A graceful stop keeps the quorum, and so does one crash after a completed start. With {@code keep-vote}, three durable voters never become fewer. */
    QUORUM,
    /** There is one Raft group, or a successor with all its data. An older copy of an only voter does not lead beside a later voter. */
    SUCCESSION,
    /** After the faults have ended, everything works again within a bound. */
    RECOVERY,

    /** If the voters were in memory and have all restarted at their addresses, a rolling restart makes everything work, without a command. */
    ROLLING_RESTART,
    /** A plain message arrives at most once, and over a working link exactly once, while consumers come and go. */
    EVENT_BUS,
    /** Over a working link, a consumer gets the plain messages of one sender in their order. With {@code keep-messages}, also through a pause, an outage or a cut link of up to 30 s. */
    BUS_ORDER,
    /** A member that pauses for less than the sender's {@code pause-timeout} gets every publication. */
    PAUSED_DELIVERY,
    /** With {@code operation-timeout}, no map or counter operation fails while one member is paused or cut off for up to 30 s, or members are slow. */
    WAITING_OPERATIONS,
    /** With {@code keep-messages}, no publication is lost in such a hiccup. */
    WAITING_MESSAGES,
    /** Waiting never delays a holder's write until the lock or the singleton has its next holder. */
    FORMER_HOLDER,
    /** {@code nodeLeft} follows a leave or a kill at once, and any end within a bound. For a running member, it waits for {@code node-left-delay}. */
    NODE_LEFT,
    /** With {@code operation-timeout}, a member that is cut off refuses new operations on consistent maps and counters from {@code nodeLeft} on, and never in an outage's first 45 s. */
    CLEAN_UP,
    /** An entry is there until it expires or its map is cleared, and is gone afterwards. */
    EXPIRY,
    /** A full map and an overloaded member reject writes without applying them, and recover. */
    LIMITS,
    /** Requests for a lock are granted in order, and a free lock is granted. */
    FAIRNESS,
    /** A stalled node fails readiness and then liveness, a closed one fails readiness, a new one is held for a missing voter, and a member that is cut off lists a problem, and is unready while it waits for a majority. */
    HEALTH_DOWN,
    /** Only a stalled node fails liveness. A member that has been ready is not held, and an ordinary rollout goes on after its fault. */
    HEALTH_UP,
    /** No exception escapes from a task of a member, and no member logs a bug of its own. */
    EXCEPTIONS,

    // These rules judge the scenarios with verticles.

    /** A table that is built only from publications or a view's events equals its member's state, and so do the registry's lookups and watches. */
    SUBSCRIBERS,
    /** A table that is built only from {@code gossip.ready} has its member's ready members, and never only some of their initial keys. */
    READY_MEMBERS,
    /** The same holds for a table that is built only from the long poll of the ready members. */
    READY_POLLS,
    /** A long poll is held until its data changes, and the poller then has its member's state, also across restarts. */
    LONG_POLLS,
    /** A reader that resumes the event stream gets each event once and in order, or a reset that has a cause, and has its member's state. */
    EVENT_STREAMS,
    /** A member lists exactly the healthy offers of the members that it reaches, and those of all members after the healing. */
    PROVIDERS,
    /** After the healing, all members show the same state for each offer, and it is the one that its checks and drains imply. */
    OFFER_STATES,
    /** Once a drain has completed, no member that its owner knew and reached sends a call to that server, until it is resumed. */
    DRAINS,
    /** While a consumer is ready, no request goes to one that is drained, failing or withdrawn. */
    CONSUMER_ROUTING,
    /** A request to an offered consumer is handled at most once. No drain, failing check, redeployment or graceful stop fails it. */
    CONSUMER_REQUESTS,
    /** A call to a service is handled at most once: once if it succeeds, and never if it is reported as not sent. */
    CALL_HANDLING,
    /** A call ends within its timeout, and fails only for a reason that the guide names. */
    CALL_FAILURES,
    /** Calls go to the selected providers that are not paused, or else to paused ones, and do not wait if those work. They take turns, but pass over a sick or busy provider. */
    CALL_ROUTING,

    // The remaining rules are the invariants of the protocols.

    /** A bootstrap keeps the rules of Paxos, and starts only voters that a majority of the expected members has accepted. */
    BOOTSTRAP,
    /** A term has at most one leader, and a majority of its voters has voted for it. */
    ELECTION_SAFETY,
    /** A voter votes for one candidate in a term, also across restarts. */
    ONE_VOTE,
    /** A leader never drops or replaces one of its entries. */
    LEADER_APPEND_ONLY,
    /** Two logs with an entry of the same index and term are equal up to it. */
    LOG_MATCHING,
    /** A leader has all entries that were committed in earlier terms. */
    LEADER_COMPLETENESS,
    /** A leader commits only up to an entry of its own term that a majority of the voters has acknowledged. */
    COMMIT_QUORUM,
    /** A leader removes a voter only if it has just heard from a majority of those that remain. */
    VOTER_REMOVAL,
    /** All replicas apply the same entry at an index, and none drops it. */
    STATE_MACHINE_SAFETY,
    /** Replicas that have applied the same entries have the same state, also after a snapshot or a restart. */
    EQUAL_STATES,
    /** The term and the commit index of a running replica never fall. */
    MONOTONICITY,
    /** A replica resumes with the term, the vote and the entries that it has revealed. */
    RESUMPTION,
    /** A durable replica reveals no term, vote, acknowledgement, commit, reply or grant before it is flushed. */
    FLUSH_FIRST,
    /** A successful reply covers all that the group had committed when the request arrived, and the request's own entry. */
    FRESH_REPLIES,
    /** A member trusts its session for at most nine tenths of a lease from the arrival of a request that was confirmed, and hands out a lock only in the first half of that time. */
    HOLDER_LEASE,
    /** The group keeps a session for a whole lease from the arrival of each request that it has confirmed. */
    LEADER_LEASE,
    /** A member is held, serves, drains and leaves in that order, and its replica does nothing after the leave. */
    LIFE_CYCLE,
    /** No member is certain that a process has ended which runs and has not left. */
    CERTAIN_ENDS,
    /** The member table takes the same members for live as the engine. */
    MEMBER_TABLE,
    /** A copy of a member's gossip keys that has reached the owner's version has the same keys, apart from those that expire. */
    EQUAL_KEYS,
    /** A member's copy of a session never goes back to an earlier version, and never vanishes without a removal. */
    MAP_VERSIONS,
    /** A member whose version vector covers a write to a session has that write or a later one. */
    VERSION_VECTORS,
    /** Raft messages and replies arrive unchanged and at most once, and over a working link in order. */
    CHANNELS;

    /** The time that a cluster has to get over a fault or a crash. */
    public static final long SETTLE_MILLIS = 30_000;

    /** {@return whether this rule judges the scenarios with verticles, or those without} */
    public boolean judges(boolean hasVerticles) {
        return this == EXCEPTIONS || EnumSet.range(SUBSCRIBERS, CALL_ROUTING).contains(this) == hasVerticles;
    }

    /** {@return the verdict on a history} An invariant or a reader has no case in it, because {@link Findings} judges those during the run. */
    public Verdict check(History history, Exemptions exemptions) {
        return switch (this) {
            case DURABILITY -> SessionRules.checkReads(history, exemptions, Operation.Kind.SESSION_PUT);
            case REMOVAL -> SessionRules.checkReads(history, exemptions, Operation.Kind.SESSION_REMOVE);
            case READ_YOUR_WRITES -> SessionRules.checkAcknowledgements(history, exemptions);
            case LOGOUT -> new BrowserRules(history, exemptions).checkEnds();
            case PARALLEL_CHANGES -> new BrowserRules(history, exemptions).checkChanges();
            case JOIN -> SessionRules.checkJoins(history, exemptions);
            case LINEARIZABILITY -> Linearizability.check(history, exemptions);
            case EXCLUSION -> Exclusion.check(history, exemptions);
            case KEYED_REQUESTS -> KeyedRules.check(history, exemptions);
            case LATENCY -> ProgressRules.checkLatency(history, exemptions);
            case AVAILABILITY -> ProgressRules.checkAvailability(history, exemptions);
            case QUORUM -> GroupRules.checkQuorum(history, exemptions);
            case SUCCESSION -> GroupRules.checkSuccession(history, exemptions);
            case RECOVERY -> ProgressRules.checkRecovery(history, exemptions);
            case ROLLING_RESTART -> RestartRules.check(history, exemptions.faults());
            case EVENT_BUS -> BusRules.check(history, exemptions);
            case BUS_ORDER -> BusRules.checkOrder(history, exemptions);
            case PAUSED_DELIVERY -> PauseRules.check(history, exemptions);
            case WAITING_OPERATIONS -> new HiccupRules(history, exemptions).checkOperations();
            case WAITING_MESSAGES -> new HiccupRules(history, exemptions).checkMessages();
            case FORMER_HOLDER -> HolderRules.check(history, exemptions);
            case NODE_LEFT -> RosterRules.check(history, exemptions);
            case CLEAN_UP -> new CleanUpRules(history, exemptions.faults()).check();
            case EXPIRY -> ExpiryRules.check(history, exemptions);
            case LIMITS -> LimitRules.check(history);
            case FAIRNESS -> FairnessRules.check(history, exemptions);
            case HEALTH_DOWN -> HealthRules.checkAlarms(history, exemptions);
            case HEALTH_UP -> HealthRules.checkPasses(history, exemptions);
            case EXCEPTIONS -> checkExceptions(history);
            case PROVIDERS -> new ProviderRules(history, exemptions.faults()).check();
            case OFFER_STATES -> OfferRules.checkStates(history);
            case DRAINS -> OfferRules.checkDrains(history, exemptions.faults());
            case CONSUMER_ROUTING -> new ConsumerRules(history, exemptions.faults()).checkRouting();
            case CONSUMER_REQUESTS -> new ConsumerRules(history, exemptions.faults()).checkRequests();
            case CALL_HANDLING -> new CallRules(history, exemptions.faults()).checkHandling();
            case CALL_FAILURES -> new CallRules(history, exemptions.faults()).checkFailures();
            case CALL_ROUTING -> new CallRules(history, exemptions.faults()).checkChoices();
            case SUBSCRIBERS,
                    READY_MEMBERS,
                    READY_POLLS,
                    LONG_POLLS,
                    EVENT_STREAMS,
                    BOOTSTRAP,
                    ELECTION_SAFETY,
                    ONE_VOTE,
                    LEADER_APPEND_ONLY,
                    LOG_MATCHING,
                    LEADER_COMPLETENESS,
                    COMMIT_QUORUM,
                    VOTER_REMOVAL,
                    STATE_MACHINE_SAFETY,
                    EQUAL_STATES,
                    MONOTONICITY,
                    RESUMPTION,
                    FLUSH_FIRST,
                    FRESH_REPLIES,
                    HOLDER_LEASE,
                    LEADER_LEASE,
                    LIFE_CYCLE,
                    CERTAIN_ENDS,
                    MEMBER_TABLE,
                    EQUAL_KEYS,
                    MAP_VERSIONS,
                    VERSION_VECTORS,
                    CHANNELS -> new Verdict();
        };
    }

    private static Verdict checkExceptions(History history) {
        Verdict verdict = new Verdict();
        if (history.bugs.isEmpty() && !history.lives.isEmpty()) {
            verdict.check(true, () -> "");
        }
        for (History.Bug bug : history.bugs) {
            String text = bug.text();
            boolean isSend =
                    text.contains("OutboundConnection.writeMessage") || text.contains("DelegatingChannelPromise");
            boolean isLateStart =
                    bug.life() != null && (bug.life().leaving < bug.life().deployed || bug.life().hasLateStart);
            verdict.judge(
                    false,
                    Harm.EXCEPTION,
                    Reason.COMPLETED_TWICE_BY_VERTX.when(
                            text.contains("Promise already completed") && (isSend || isLateStart)),
                    bug::text);
        }
        return verdict;
    }
}
