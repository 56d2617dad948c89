/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.life;

import io.gossip.core.member.Columns;
import io.gossip.core.state.ClusterState;
import io.gossip.core.trust.BelievedHeartbeats;

/**
 * What nearly all of a digest is: heartbeats of ordinary members, from somebody else who may speak of them.
 *
 * <p>Nearly all news in that is a plain rise, which changes numbers in some tables and nothing else. So it is collected, and
 * entered table by table: the columns of one table fit the processor's nearest cache, those of all do not.
 */
public final class Hearsay {
    private static final ThreadLocal<Hearsay> OF_THREAD = ThreadLocal.withInitial(Hearsay::new);

    private static final int LAG_BITS = 10;

    /** Who decides on a heartbeat that is no plain rise, and may matter. */
    public interface Judge {
        void weigh(int slot, long heartbeat);
    }

    private int[] slots = {};
    private long[] heartbeats = {};
    private int size;

    private Hearsay() {}

    /** An empty collection for so many at most; valid until the next one is begun on this thread. */
    public static Hearsay begin(int most) {
        Hearsay hearsay = OF_THREAD.get();
        if (hearsay.slots.length < most) {
            hearsay.slots = new int[Columns.roomFor(most)];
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

    /** Lets all count that were noted; {@code usualPerSecond} is the pace to assume of members. */
    public void enter(Members members, int usualPerSecond, long listenedNanos, long nowNanos, Judge judge) {
        int risen;
        if (members.config().authenticated()) {
            dropLagging(members.heartbeats);
            risen = riseOnTrust(members.heartbeats);
        } else {
            risen = risePlainly(members.heartbeats, nowNanos);
            members.relay.hearsay(slots, heartbeats, risen, usualPerSecond, nowNanos);
        }
        tell(members.cluster, risen);
        SignsOfLife.heard(members, slots, risen, listenedNanos);
        for (int i = risen; i < size; i++) {
            if (members.heartbeats.mayMatter(slots[i], heartbeats[i], members.detector.phi(slots[i], listenedNanos))) {
                judge.weigh(slots[i], heartbeats[i]);
            }
        }
    }

    /** Returns how many rose; they stand in front then. */
    private int risePlainly(BelievedHeartbeats believed, long nowNanos) {
        int risen = 0;
        for (int i = 0; i < size; i++) {
            if (believed.risePlainly(slots[i], heartbeats[i], nowNanos)) {
                swap(i, risen++);
            }
        }
        return risen;
    }

    private int riseOnTrust(BelievedHeartbeats believed) {
        int risen = 0;
        for (int i = 0; i < size; i++) {
            if (believed.riseOnTrust(slots[i], heartbeats[i])) {
                swap(i, risen++);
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

    /**
     * Lower heartbeats serve only to outvote a forged one, which may be left from when the cluster was open. Those that are lower
     * by little are not needed for that: a member that hears of a greater heartbeat of its own goes on from there.
     */
    private void dropLagging(BelievedHeartbeats believed) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            int slot = slots[i];
            long heartbeat = heartbeats[i];
            slots[kept] = slot;
            heartbeats[kept] = heartbeat;
            // Without a branch: no processor foresees which members have news.
            kept += Long.signum((believed.believed(slot) - heartbeat) >>> LAG_BITS);
        }
        size = kept;
    }

    private void tell(ClusterState cluster, int count) {
        for (int i = 0; i < count; i++) {
            cluster.heartbeat(slots[i], heartbeats[i]);
        }
    }
}
