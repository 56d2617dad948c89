/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.lifecycle;

import io.gossip.core.internal.table.Member;
import java.util.concurrent.TimeUnit;

/**
 * Decides which silent members a leaving member waits for, with its map entries and with its Raft vote. The last copy of the map entries
 * also waits for those that fell silent long ago.
 *
 * <p>The age of a loss is taken at the start of the leave. Otherwise a wait could end before its limit, just as a partition heals.
 * Times in nanoseconds are monotonic.
 */
public final class Patience {
    /** The key of a member whose process exits. It is nobody's heir, but unlike a closing member, it still gets all its messages. */
    public static final String DRAINING_KEY = "gossip:draining";

    /** How long a leave waits for silent members, in running time. It is below the 30 s that Kubernetes gives a pod by default. */
    public static final long TIMEOUT_MILLIS = 25_000;

    /** A handover that takes longer says so in the log, once, so that an operator does not take the process for hung. */
    public static final long NOTICE_MILLIS = 5_000;

    /** A machine that was lost long ago stays listed, and must not fail the stop of a cluster. */
    public static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The silence after which a member is behind a long partition. The maps then go on without it, and as a voter in memory, it holds
     * no new member. After an outage of 30 s, gossip needs time to revive it.
     */
    public static final long PARTITION_MILLIS = 35_000;

    /** The time that a newly listed member has to become live. Otherwise it was dead before this member heard of it. */
    private static final long NEWLY_LISTED_NANOS = TimeUnit.SECONDS.toNanos(3);

    private Patience() {}

    /** {@return whether a member has announced that it stops, so that it is nobody's heir} */
    public static boolean isStopping(Member member) {
        return member.announces(Member.CLOSING) || member.announces(DRAINING_KEY);
    }

    /** {@return whether a leaving member may hope that this one takes its data} */
    public static boolean mayInherit(Member member, long leaveStartNanos, long nowNanos) {
        return !isStopping(member) && mayRespond(member, leaveStartNanos, nowNanos);
    }

    /** {@return whether a member is live, or may only be paused or cut off for a while} */
    public static boolean mayRespond(Member member, long leaveStartNanos, long nowNanos) {
        boolean isRecent = member.wasEverLive()
                ? leaveStartNanos - member.changedAtNanos() < RECENT_NANOS
                : nowNanos - member.changedAtNanos() < NEWLY_LISTED_NANOS;
        return member.isLive() || (!member.isProbablyGone() && isRecent);
    }
}
