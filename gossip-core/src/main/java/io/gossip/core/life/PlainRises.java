/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.life;

import io.gossip.core.member.Columns;
import io.gossip.core.state.ClusterState;

/**
 * What nearly all news in a digest is: hearsay that the heartbeat of an ordinary member is a little greater, with nothing in doubt.
 *
 * <p>Such a rise changes numbers in some tables and nothing else. Those of a digest are collected, and entered table by table:
 * the columns of one table fit the processor's nearest cache, those of all do not.
 */
public final class PlainRises {
    private static final ThreadLocal<PlainRises> OF_THREAD = ThreadLocal.withInitial(PlainRises::new);

    private int[] slots = {};
    private long[] heartbeats = {};
    private int size;

    private PlainRises() {}

    /** An empty collection for so many at most; valid until the next one is begun on this thread. */
    public static PlainRises begin(int most) {
        PlainRises rises = OF_THREAD.get();
        if (rises.slots.length < most) {
            rises.slots = new int[Columns.roomFor(most)];
            rises.heartbeats = new long[rises.slots.length];
        }
        rises.size = 0;
        return rises;
    }

    /** Notes a rise, one at most of a member. */
    public void add(int slot, long heartbeat) {
        slots[size] = slot;
        heartbeats[size++] = heartbeat;
    }

    /** Lets all count that were noted; {@code usualPerSecond} is the pace to assume of members. */
    public void enter(Members members, int usualPerSecond, long listenedNanos, long nowNanos) {
        members.heartbeats.risePlainly(slots, heartbeats, size, nowNanos);
        if (!members.config().authenticated()) {
            members.relay.hearsay(slots, heartbeats, size, usualPerSecond, nowNanos);
        }
        tell(members.cluster);
        SignsOfLife.heard(members, slots, size, listenedNanos);
    }

    private void tell(ClusterState cluster) {
        for (int i = 0; i < size; i++) {
            cluster.heartbeat(slots[i], heartbeats[i]);
        }
    }
}
