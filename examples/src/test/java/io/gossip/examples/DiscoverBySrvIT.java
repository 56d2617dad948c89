/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.SeedSource;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.SequentialDnsServerAddressStreamProvider;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the example against a fake DNS server on the loopback interface. */
class DiscoverBySrvIT {
    private static final int HEADER_BYTES = 12;
    private static final int TYPE_CNAME = 5;
    private static final int TYPE_SRV = 33;
    private static final String NAME = "_gossip._udp.shop.example";
    private static final Map<String, List<Buffer>> ZONE = Map.of(NAME, List.of(srv(NAME, "shop-0.example", 7280)));

    private final Vertx vertx = Vertx.vertx();
    private final List<Vertx> running = new ArrayList<>();
    private final List<DatagramSocket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (Vertx member : running) {
            await(member.close());
        }
        for (DatagramSocket socket : sockets) {
            await(socket.close());
        }
        await(vertx.close());
    }

    @Test
    void joinsTheMemberThatAnSrvRecordNames() throws Exception {
        GossipClusterManager first = start(new GossipNodeOptions());
        int port = Objects.requireNonNull(first.node()).listenAddress().port();
        InetSocketAddress server = server(Map.of(NAME, List.of(srv(NAME, "localhost", port))));

        GossipClusterManager second =
                start(new GossipNodeOptions().setSeedSource(DiscoverBySrv.srv(NAME, dns(server))));

        CompletableFuture<List<String>> joined = new CompletableFuture<>();
        vertx.setPeriodic(10, timer -> {
            if (second.getNodes().size() > 1) {
                joined.complete(second.getNodes());
            }
        });
        assertThat(joined.get(60, TimeUnit.SECONDS)).containsExactlyInAnyOrder(first.getNodeId(), second.getNodeId());
    }

    @Test
    void appliesSearchDomains() throws Exception {
        DnsNameResolverBuilder dns =
                dns(server(ZONE)).searchDomains(List.of("other", "example")).ndots(5);

        assertThat(seeds("_gossip._udp.shop", dns)).containsExactly("shop-0.example:7280");
    }

    @Test
    void followsAnAlias() throws Exception {
        List<Buffer> answers =
                List.of(record("alias.example", TYPE_CNAME, name(NAME)), srv(NAME, "shop-0.example", 7280));

        assertThat(seeds("alias.example", dns(server(Map.of("alias.example", answers)))))
                .containsExactly("shop-0.example:7280");
    }

    @Test
    void asksTheSecondNameServerIfTheFirstIsSilent() throws Exception {
        InetSocketAddress silent = listen(vertx.createDatagramSocket());

        assertThat(seeds(NAME, dns(silent, server(ZONE)))).containsExactly("shop-0.example:7280");
    }

    @Test
    void skipsTheTargetThatMeansNoService() throws Exception {
        assertThat(seeds(NAME, dns(server(Map.of(NAME, List.of(srv(NAME, "", 0)))))))
                .isEmpty();
    }

    /** Asks again after a failure, as a member does, because a pause of the machine can make a query time out. */
    private List<String> seeds(String name, DnsNameResolverBuilder dns) throws Exception {
        SeedSource source = DiscoverBySrv.srv(name, dns);
        return await(source.seeds(vertx).recover(failure -> source.seeds(vertx)));
    }

    private GossipClusterManager start(GossipNodeOptions options) throws Exception {
        GossipClusterManager manager = new GossipClusterManager(options.setListenAddress("127.0.0.1:0"));
        running.add(await(Vertx.builder().withClusterManager(manager).buildClustered()));
        return manager;
    }

    private static DnsNameResolverBuilder dns(InetSocketAddress... servers) {
        return new DnsNameResolverBuilder()
                .nameServerProvider(new SequentialDnsServerAddressStreamProvider(servers))
                .searchDomains(List.of());
    }

    private InetSocketAddress server(Map<String, List<Buffer>> zone) throws Exception {
        DatagramSocket socket = vertx.createDatagramSocket();
        return listen(socket.handler(query -> socket.send(
                response(query.data(), zone),
                query.sender().port(),
                query.sender().host())));
    }

    private InetSocketAddress listen(DatagramSocket socket) throws Exception {
        sockets.add(await(socket.listen(0, "127.0.0.1")));
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), socket.localAddress().port());
    }

    /** The response to a query (RFC 1035 §4.1). */
    private static Buffer response(Buffer query, Map<String, List<Buffer>> zone) {
        List<String> labels = new ArrayList<>();
        int at = HEADER_BYTES;
        for (; query.getByte(at) != 0; at += 1 + query.getByte(at)) {
            labels.add(query.getString(at + 1, at + 1 + query.getByte(at)));
        }
        List<Buffer> answers = zone.getOrDefault(String.join(".", labels), List.of());
        Buffer response = query.getBuffer(0, at + 5) // the header and the question
                .setUnsignedShort(2, answers.isEmpty() ? 0x8583 : 0x8580) // no such name, or no error
                .setUnsignedShort(6, answers.size())
                .setInt(8, 0); // no other records
        answers.forEach(response::appendBuffer);
        return response;
    }

    /** An SRV record (RFC 2782), whose priority and weight are 0. */
    private static Buffer srv(String owner, String target, int port) {
        return record(
                owner,
                TYPE_SRV,
                Buffer.buffer().appendInt(0).appendUnsignedShort(port).appendBuffer(name(target)));
    }

    private static Buffer record(String owner, int type, Buffer data) {
        return name(owner)
                .appendUnsignedShort(type)
                .appendUnsignedShort(1) // class IN
                .appendInt(0) // time to live
                .appendUnsignedShort(data.length())
                .appendBuffer(data);
    }

    private static Buffer name(String name) {
        Buffer wire = Buffer.buffer();
        for (String label : name.split("\\.", -1)) {
            if (!label.isEmpty()) {
                wire.appendByte((byte) label.length()).appendBytes(label.getBytes(US_ASCII));
            }
        }
        return wire.appendByte((byte) 0);
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
