/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.consistent;

import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;

/** The adapter to {@code gossip-consistent}. It is the only class that cannot be loaded without that module. */
public record RaftConsistentBackend(ConsistentData data) implements ConsistentBackend {
    public static Future<ConsistentBackend> join(GossipNode node) {
        return ConsistentData.join(node).map(RaftConsistentBackend::new);
    }

    @Override
    public <K, V> AsyncMap<K, V> map(String name) {
        return data.map(name);
    }

    @Override
    public Counter counter(String name) {
        return data.counter(name);
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
        return data.lock(name, Duration.ofMillis(timeoutMillis)).map(lock -> lock);
    }

    @Override
    public Future<Void> leave() {
        return data.leave();
    }
}
