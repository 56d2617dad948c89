/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.core.state.NodeState;
import io.gossip.core.state.SharedInstances;
import io.gossip.core.wire.ProtocolVersion;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the heap bytes per key (20 bytes, with a value of 100 bytes) and per known member. Run it with a fixed -Xmx.
 */
public final class HeapPerKey {
    private static final int KEYS = 200_000;
    private static final int MEMBERS = 5_000;
    private static final int NODES = 20;
    private static final int WINDOW = 1_000;

    private HeapPerKey() {}

    /**
     * Prints one line per measurement.
     *
     * @param args none
     */
    public static void main(String[] args) {
        report("key", KEYS, HeapPerKey::keys);
        report("known member with five keys of 20 bytes", MEMBERS, () -> cluster(MEMBERS, null));
        report("the same after 1,000 heartbeats", MEMBERS, () -> {
            PopulatedEngine cluster = cluster(MEMBERS, null);
            for (int beat = 1; beat <= WINDOW + 1; beat++) {
                cluster.deliverHeartbeats(beat);
            }
            return cluster;
        });
        report("known member and node, 20 nodes in one JVM that share instances", NODES * MEMBERS / 5, () -> {
            SharedInstances shared = new SharedInstances(1 << 15);
            List<PopulatedEngine> nodes = new ArrayList<>();
            for (int node = 0; node < NODES; node++) {
                nodes.add(cluster(MEMBERS / 5, shared));
            }
            return nodes;
        });
    }

    private static PopulatedEngine cluster(int members, @Nullable SharedInstances shared) {
        return new PopulatedEngine(members, 0, ProtocolVersion.V0, shared);
    }

    private static void report(String what, int count, Supplier<Object> maker) {
        long before = usedHeap();
        Object made = maker.get();
        try {
            System.out.printf("heap per %s: %.1f bytes%n", what, (usedHeap() - before) / (double) count);
        } finally {
            Reference.reachabilityFence(made);
        }
    }

    private static Object keys() {
        var node = new NodeState(PopulatedEngine.identity(1));
        Random random = new Random(7);
        for (int i = 0; i < KEYS; i++) {
            node.set("a-key-of-20-b-%06d".formatted(i), PopulatedEngine.text(random, 100), 0);
        }
        return node;
    }

    private static long usedHeap() {
        return LongStream.generate(Heap::bytesAfterGc).limit(5).min().orElseThrow();
    }
}
