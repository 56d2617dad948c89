/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.dns.DnsClientOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the example against a fake DNS server on the loopback interface. */
class DiscoverBySrvIT {
    private static final int HEADER_BYTES = 12;
    private static final int TYPE_SRV = 33;

    private final List<Vertx> running = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (Vertx vertx : running) {
            await(vertx.close());
        }
    }

    @Test
    void joinsTheMemberThatAnSrvRecordNames() throws Exception {
        GossipClusterManager first = start(new GossipNodeOptions());
        int port = Objects.requireNonNull(first.node()).listenAddress().port();
        Vertx vertx = running.get(0);
        DatagramSocket dns = vertx.createDatagramSocket();
        dns.handler(query -> dns.send(
                response(query.data(), port),
                query.sender().port(),
                query.sender().host()));
        await(dns.listen(0, "127.0.0.1"));
        DnsClientOptions server = new DnsClientOptions()
                .setHost("127.0.0.1")
                .setPort(dns.localAddress().port());

        GossipClusterManager second =
                start(new GossipNodeOptions().setSeedSource(DiscoverBySrv.srv("_gossip._udp.shop.example", server)));

        CompletableFuture<List<String>> joined = new CompletableFuture<>();
        vertx.setPeriodic(10, timer -> {
            if (second.getNodes().size() > 1) {
                joined.complete(second.getNodes());
            }
        });
        assertThat(joined.get(60, TimeUnit.SECONDS)).containsExactlyInAnyOrder(first.getNodeId(), second.getNodeId());
    }

    private GossipClusterManager start(GossipNodeOptions options) throws Exception {
        GossipClusterManager manager = new GossipClusterManager(options.setListenAddress("127.0.0.1:0"));
        running.add(await(Vertx.builder().withClusterManager(manager).buildClustered()));
        return manager;
    }

    /** One SRV record for {@code localhost} (RFC 1035 §4.1, RFC 2782). */
    private static Buffer response(Buffer query, int port) {
        int nameEnd = HEADER_BYTES;
        while (query.getByte(nameEnd) != 0) {
            nameEnd += 1 + query.getByte(nameEnd);
        }
        byte[] target = "\11localhost\0".getBytes(US_ASCII);
        return query.getBuffer(0, nameEnd + 5) // the header and the question
                .setUnsignedShort(2, 0x8180) // a response without an error
                .setUnsignedShort(6, 1) // one answer
                .setInt(8, 0) // no other records
                .appendUnsignedShort(0xc000 | HEADER_BYTES) // the name of the question
                .appendUnsignedShort(TYPE_SRV)
                .appendUnsignedShort(1) // class IN
                .appendInt(0) // time to live
                .appendUnsignedShort(6 + target.length)
                .appendInt(0) // priority and weight
                .appendUnsignedShort(port)
                .appendBytes(target);
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
