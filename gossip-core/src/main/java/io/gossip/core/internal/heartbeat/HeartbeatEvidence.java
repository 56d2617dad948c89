/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import static io.gossip.core.internal.heartbeat.HeartbeatValidator.isAbove;

/** Heartbeats beside the believed one that others state, and how much their rises count for. */
final class HeartbeatEvidence {
    private static final int PATIENCE = 8;

    long reached;
    long nanos;
    int weight;
    int misses;

    /** Follows a rise up to a limit; begins anew when others fall short of what was reached for too long. */
    void follow(long heartbeat, long mostRise, int weightOfRise, long nowNanos) {
        boolean begins = reached == 0 || (isAbove(reached, heartbeat) && ++misses >= PATIENCE);
        if (begins || (isAbove(heartbeat, reached) && !isAbove(heartbeat - reached, mostRise))) {
            weight = begins ? 0 : weight + weightOfRise;
            reached = heartbeat;
            nanos = nowNanos;
            misses = 0;
        }
    }
}
