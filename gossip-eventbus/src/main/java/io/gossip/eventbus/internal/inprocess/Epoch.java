/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;

/**
 * Names one series of sequence numbers, for entity tags and event ids. It is the node's generation, except for a verticle that is deployed again on
 * the same node, and so counts from 1 again.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class Epoch {
    /** Far above the difference between two generations, whether they are times or counts. */
    private static final long STEP = 1L << 48;

    private long generation;
    private long deployments;

    private Epoch() {}

    /** {@return the epoch of a verticle that starts} */
    public static long next(Vertx vertx, GossipAddresses addresses, long generation) {
        return PerVertx.get(vertx, "epoch of " + addresses.prefix(), Epoch.class, Epoch::new)
                .advance(generation);
    }

    private synchronized long advance(long current) {
        if (current != generation) {
            generation = current;
            deployments = 0;
        }
        return generation + STEP * deployments++;
    }
}
