/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.state.ClusterState;

/**
 * A batch of relayed heartbeats of ordinary members from a source that may update them, which is nearly all of a
 * digest.
 *
 * <p>Nearly every new heartbeat is a small increase, which only changes numbers in a few tables. The heartbeats are
 * therefore collected and then applied one table at a time. The arrays of one table fit into the L1 cache, but those of
 * all tables do not.
 */
public final class RelayedHeartbeatBatch {
    private static final ThreadLocal<RelayedHeartbeatBatch> OF_THREAD =
            ThreadLocal.withInitial(RelayedHeartbeatBatch::new);

    /** Validates a heartbeat that is not a small increase and may be significant. */
    public interface Validator {
        void validate(int slot, long heartbeat);
    }

    private int[] slots = {};
    private long[] heartbeats = {};
    private int size;

    private RelayedHeartbeatBatch() {}

    /** Returns an empty batch with the given capacity. It is valid until the next call on this thread. */
    public static RelayedHeartbeatBatch begin(int capacity) {
        RelayedHeartbeatBatch batch = OF_THREAD.get();
        if (batch.slots.length < capacity) {
            batch.slots = new int[HeartbeatValidator.capacityFor(capacity)];
            batch.heartbeats = new long[batch.slots.length];
        }
        batch.size = 0;
        return batch;
    }

    /** Adds a heartbeat. A batch may hold at most one per member. */
    public void add(int slot, long heartbeat) {
        slots[size] = slot;
        heartbeats[size++] = heartbeat;
    }

    /** Applies all heartbeats of the batch. */
    public void apply(MemberLifecycleRegistry members, long listenedNanos, long nowNanos, Validator validator) {
        if (members.config().authenticated()) {
            HeartbeatArrivalRecorder.heard(
                    members, slots, acceptAuthenticated(members.cluster, validator), listenedNanos);
            return;
        }
        int risen = tryAcceptSmallRise(members.heartbeats, nowNanos);
        relay(members.heartbeats, risen, nowNanos);
        HeartbeatArrivalRecorder.heard(members, slots, risen, listenedNanos);
        for (int i = risen; i < size; i++) {
            if (members.heartbeats.mayMatter(slots[i], heartbeats[i], members.detector.phi(slots[i], listenedNanos))) {
                validator.validate(slots[i], heartbeats[i]);
            }
        }
    }

    /** Accepts the small increases, moves them to the front, and returns their number. */
    private int tryAcceptSmallRise(ValidatedHeartbeatTable known, long nowNanos) {
        int risen = 0;
        for (int i = 0; i < size; i++) {
            if (known.tryAcceptSmallRise(slots[i], heartbeats[i], nowNanos)) {
                swap(i, risen++);
            }
        }
        return risen;
    }

    private void relay(ValidatedHeartbeatTable known, int count, long nowNanos) {
        for (int i = 0; i < count; i++) {
            known.relay(slots[i], heartbeats[i], nowNanos);
        }
    }

    /**
     * Applies heartbeats from an authenticated sender. The greater of two close heartbeats wins, and is stored only in
     * the cluster state. A distant one is validated, because it may date from before authentication was enabled, or may
     * refute such a one. A slightly forged value counts even if it was refuted, because a member that learns of a
     * greater heartbeat of its own continues from there. Returns the number of increases, and keeps only their slots.
     */
    private int acceptAuthenticated(ClusterState cluster, Validator validator) {
        int risen = 0;
        for (int i = 0; i < size; i++) {
            int slot = slots[i];
            long known = cluster.heartbeat(slot);
            long lead = heartbeats[i] - known;
            if (known > 0 && heartbeats[i] > 0 && Math.abs(lead) <= HeartbeatValidator.ALLOWANCE) {
                // Branch-free, because the CPU cannot predict which heartbeats have risen.
                int rise = Math.max(0, (int) lead);
                cluster.heartbeat(slot, known + rise);
                slots[risen] = slot;
                risen += Integer.signum(rise);
            } else {
                validator.validate(slot, heartbeats[i]);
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
