/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipSocket;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Measures the baseline cost of a cluster's sockets without engines, either silent or with the traffic of gossip
 * rounds.
 */
final class SocketsRun {
    private static final int FANOUT = 3;

    private SocketsRun() {}

    static void run(BenchOptions options) throws Exception {
        Vertx vertx = BenchNodes.vertx(options);
        int size = options.count("n", 100);
        int base = options.number("base", 20_000);
        int interval = options.number("interval", 0);
        byte[] response = new byte[options.count("bytes", 200)];
        byte[] request = new byte[response.length + 1];
        MeteredUdpTransport transport = new MeteredUdpTransport(false);
        for (int i = 0; i < size; i++) {
            GossipAddress address = BenchNodes.address(base + i);
            Deployable member = context -> transport.open(vertx, address).onSuccess(socket -> {
                socket.datagramHandler(datagram -> {
                    if (datagram.bytes().length == request.length) {
                        socket.send(response, datagram.source());
                    }
                });
                if (interval > 0) {
                    vertx.setPeriodic(interval, timer -> ask(socket, request, base, size));
                }
            });
            BenchNodes.await(vertx.deployVerticle(member));
        }
        TimeUnit.SECONDS.sleep(options.number("settle", 3));
        JsonObject rest =
                IdleUsage.measure(transport, options.number("seconds", 15)).json(size);
        System.out.println(rest.put("bench", "sockets").encode());
    }

    private static void ask(GossipSocket socket, byte[] request, int base, int size) {
        for (int i = 0; i < FANOUT; i++) {
            socket.send(
                    request,
                    BenchNodes.address(base + ThreadLocalRandom.current().nextInt(size)));
        }
    }
}
