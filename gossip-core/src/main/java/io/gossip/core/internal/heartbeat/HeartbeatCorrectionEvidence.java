/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import static io.gossip.core.internal.heartbeat.HeartbeatValidator.isAbove;

/**
 * Evidence that a member's accepted heartbeat needs correction: a rising sequence that contradicts it, and the weight
 * of that sequence.
 */
final class HeartbeatCorrectionEvidence {
    private static final int MAX_MISSES = 8;

    long reached;
    long nanos;
    int weight;
    int misses;

    /** Follows an increase up to a limit. Starts over if other values fall short of the reached one too often. */
    void follow(long heartbeat, long maxRise, int weightOfRise, long nowNanos) {
        boolean begins = reached == 0 || (isAbove(reached, heartbeat) && ++misses >= MAX_MISSES);
        if (begins || (isAbove(heartbeat, reached) && !isAbove(heartbeat - reached, maxRise))) {
            weight = begins ? 0 : weight + weightOfRise;
            reached = heartbeat;
            nanos = nowNanos;
            misses = 0;
        }
    }
}
