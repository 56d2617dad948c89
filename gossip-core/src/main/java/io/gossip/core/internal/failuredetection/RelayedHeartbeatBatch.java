/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.failuredetection;

import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.internal.membership.HeartbeatTable;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.slots.SlotArrays;
import io.gossip.core.state.ClusterState;

/**
 * What nearly all of a digest is: heartbeats of ordinary members, from somebody who may speak of them.
 *
 * <p>Nearly all news in that is a plain rise, which changes numbers in some tables and nothing else. So it is collected, and
 * entered table by table: the columns of one table fit the processor's nearest cache, those of all do not.
 */
public final class RelayedHeartbeatBatch {
    private static final ThreadLocal<RelayedHeartbeatBatch> OF_THREAD =
            ThreadLocal.withInitial(RelayedHeartbeatBatch::new);

    /** Who decides on a heartbeat that is no plain rise, and may matter. */
    public interface Judge {
        void weigh(int slot, long heartbeat);
    }

    private int[] slots = {};
    private long[] heartbeats = {};
    private int size;

    private RelayedHeartbeatBatch() {}

    /** An empty collection for so many at most; valid until the next one is begun on this thread. */
    public static RelayedHeartbeatBatch begin(int most) {
        RelayedHeartbeatBatch hearsay = OF_THREAD.get();
        if (hearsay.slots.length < most) {
            hearsay.slots = new int[SlotArrays.roomFor(most)];
            hearsay.heartbeats = new long[hearsay.slots.length];
        }
        hearsay.size = 0;
        return hearsay;
    }

    /** Notes a heartbeat, one at most of a member. */
    public void add(int slot, long heartbeat) {
        slots[size] = slot;
        heartbeats[size++] = heartbeat;
    }

    /** Lets all count that were noted. */
    public void enter(MemberRegistry members, long listenedNanos, long nowNanos, Judge judge) {
        if (members.config().authenticated()) {
            HeartbeatArrivals.heard(members, slots, riseOnTrust(members.cluster, judge), listenedNanos);
            return;
        }
        int risen = risePlainly(members.heartbeats, nowNanos);
        passOn(members.heartbeats, risen, nowNanos);
        HeartbeatArrivals.heard(members, slots, risen, listenedNanos);
        for (int i = risen; i < size; i++) {
            if (members.heartbeats.mayMatter(slots[i], heartbeats[i], members.detector.phi(slots[i], listenedNanos))) {
                judge.weigh(slots[i], heartbeats[i]);
            }
        }
    }

    /** Returns how many rose; they stand in front then. */
    private int risePlainly(HeartbeatTable known, long nowNanos) {
        int risen = 0;
        for (int i = 0; i < size; i++) {
            if (known.risePlainly(slots[i], heartbeats[i], nowNanos)) {
                swap(i, risen++);
            }
        }
        return risen;
    }

    private void passOn(HeartbeatTable known, int count, long nowNanos) {
        for (int i = 0; i < count; i++) {
            known.passOn(slots[i], heartbeats[i], nowNanos);
        }
    }

    /**
     * Where nobody can forge, the greater of two heartbeats that are close counts, and is kept in our digest alone. One that is far off
     * goes to the judge: it may be left from when the cluster was open, or may outvote such a one. A small lie counts even if it was
     * refuted: a member that hears of a greater heartbeat of its own goes on from there. Returns how many rose, and keeps only their slots.
     */
    private int riseOnTrust(ClusterState cluster, Judge judge) {
        int risen = 0;
        for (int i = 0; i < size; i++) {
            int slot = slots[i];
            long known = cluster.heartbeat(slot);
            long lead = heartbeats[i] - known;
            if (known > 0 && heartbeats[i] > 0 && Math.abs(lead) <= HeartbeatValidator.ALLOWANCE) {
                // Without a branch: no processor foresees which members have news.
                int rise = Math.max(0, (int) lead);
                cluster.heartbeat(slot, known + rise);
                slots[risen] = slot;
                risen += Integer.signum(rise);
            } else {
                judge.weigh(slot, heartbeats[i]);
            }
        }
        return risen;
    }

    private void swap(int one, int other) {
        if (one != other) {
            int slot = slots[one];
            long heartbeat = heartbeats[one];
            slots[one] = slots[other];
            heartbeats[one] = heartbeats[other];
            slots[other] = slot;
            heartbeats[other] = heartbeat;
        }
    }
}
