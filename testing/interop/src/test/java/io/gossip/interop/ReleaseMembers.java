/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Starts members of the release that its class loader has. It therefore offers only types of the JDK: given an address and a seed node,
 * it returns a view of the member, and an action that makes it leave.
 */
public final class ReleaseMembers
        implements BiFunction<String, String, Map.Entry<Supplier<Set<String>>, Runnable>>, AutoCloseable {
    private final Vertx vertx;

    /** Creates a Vert.x instance for all members. */
    public ReleaseMembers() {
        Thread thread = Thread.currentThread();
        ClassLoader former = thread.getContextClassLoader();
        thread.setContextClassLoader(ReleaseMembers.class.getClassLoader()); // Vert.x finds its services there
        try {
            vertx = Vertx.vertx();
        } finally {
            thread.setContextClassLoader(former);
        }
    }

    @Override
    public Map.Entry<Supplier<Set<String>>, Runnable> apply(String address, String seed) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setClusterId("interop")
                .setListenAddress(address)
                .setSeedNodes(List.of(seed))
                .setGossipIntervalMillis(200)
                .setPhiThreshold(1_000);
        GossipNode node =
                Waiting.result(GossipNode.start(vertx, options, Map.of("address", address), new UdpTransport()));
        return Map.entry(
                () -> addressesOfLive(ObservedCluster.of(Waiting.result(node.snapshot()))),
                () -> Waiting.result(node.close()));
    }

    /** {@return the values of the key {@code address} of all live members} */
    static Set<String> addressesOfLive(ObservedCluster view) {
        return view.live().stream()
                .map(member -> String.valueOf(view.valueOf(member, "address")))
                .collect(Collectors.toSet());
    }

    @Override
    public void close() {
        Waiting.result(vertx.close());
    }
}
