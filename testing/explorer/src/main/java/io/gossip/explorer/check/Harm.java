/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

/** The harm to a user when a rule is broken. A search reports the harm that it has forgiven. */
public enum Harm {
    /** A member lacked a write to a session when it was acknowledged. */
    MISSED_WRITE,
    /** A read missed an acknowledged write that another member had. */
    STALE_READ,
    /** A change of a session lost to a concurrent one, or a renewal did not keep the session alive. */
    LOST_CHANGE,
    /** A read found an entry after its time to live. */
    LATE_EXPIRY,
    /** A read missed an acknowledged write that was lost. */
    LOST_SESSION,
    /** A read found a session whose removal was lost. */
    UNDONE_REMOVAL,
    /** A member started, or passed readiness, without the sessions of a seed node. */
    INCOMPLETE_START,
    /** No order explains the operations on a consistent key. */
    LOST_CONSISTENT_DATA,
    /** The processes of half of the voters have ended. */
    LOST_QUORUM,
    /** A Raft group began that need not have the data of an earlier one. */
    SECOND_GROUP,
    /** A lock or a singleton had two holders. */
    TWO_HOLDERS,
    /** A fencing token was not greater than an earlier one. */
    FALLING_TOKEN,
    /** The requests for a key went to another consumer. */
    CHANGED_OWNER,
    /** A running member was reported as having left. */
    EARLY_NODE_LEFT,
    /** An operation or a stop exceeded its time limit. */
    DELAY,
    /** An operation, a start or a handover failed. */
    FAILURE,
    /** Consistent operations did not resume in time. */
    OUTAGE,
    /** The cluster recovered only when an operator restarted the members or the Raft group, or corrected the seed nodes. */
    OPERATOR_NEEDED,
    /** A safety property of a protocol did not hold, whether or not a user could notice. */
    BROKEN_INVARIANT,
    /** A member listed a provider that had ended, or lacked one. */
    WRONG_PROVIDERS,
    /** A call to a service failed. */
    FAILED_CALL,
    /** A call went to a server or consumer that had been drained, or to a consumer that was not ready. */
    CALL_AFTER_DRAIN,
    /** An exception was logged. */
    EXCEPTION
}
