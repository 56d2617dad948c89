/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.consistent;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;

/**
 * The linearizable maps, counters and locks of a cluster manager. This interface names no class of
 * {@code gossip-consistent}, so the cluster manager loads without that optional module.
 */
public interface ConsistentBackend {
    <K, V> AsyncMap<K, V> map(String name);

    Counter counter(String name);

    Future<Lock> lock(String name, long timeoutMillis);

    /** Releases this member's locks, and hands its role in the Raft group over to other members. */
    Future<Void> leave();
}
