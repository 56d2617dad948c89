/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.persistence.FileMemberStore;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.util.Map;

/**
 * A member in its own process that writes until it is killed. It keeps {@value #WRITES_IN_FLIGHT} writes in flight, and prints
 * the number of each acknowledged write. The arguments are the data directory and the number of the first write.
 */
final class WritingMemberProcess {
    static final int WRITES_IN_FLIGHT = 8;

    private static final int KEYS = 30;

    private final GossipNode node;
    private long next;

    private WritingMemberProcess(GossipNode node, long first) {
        this.node = node;
        this.next = first;
    }

    public static void main(String[] args) {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(2));
        GossipNodeOptions options = new GossipNodeOptions().setNodeId("killed").setListenAddress("127.0.0.1:0");
        GossipNode.start(
                        vertx,
                        options,
                        self -> Map.of("configured", "once"),
                        new UdpTransport(),
                        new FileMemberStore(Path.of(args[0])))
                .onSuccess(node -> {
                    System.out.println("generation " + node.self().generation());
                    new WritingMemberProcess(node, Long.parseLong(args[1])).write();
                })
                .onFailure(failure -> System.out.println("failed " + failure));
    }

    static String key(long number) {
        return "k" + number % KEYS;
    }

    static boolean isDelete(long number) {
        return number % 7 == 0;
    }

    private void write() {
        for (int i = 0; i < WRITES_IN_FLIGHT; i++) {
            writeNext();
        }
    }

    // Runs on the node's event loop, where its futures complete.
    private void writeNext() {
        long number = next++;
        node.withState(state ->
                        isDelete(number) ? state.delete(key(number)) : state.set(key(number), Long.toString(number)))
                .onSuccess(written -> {
                    System.out.println("stored " + number);
                    writeNext();
                })
                .onFailure(failure -> System.out.println("failed " + failure));
    }
}
