/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DualStackTransportTest {
    private static final GossipAddress PEER = GossipAddress.parse("10.0.0.2:7280");
    private static final GossipAddress PEER_6 = GossipAddress.parse("[fd00::2]:7280");
    private static final byte[] BYTES = {1};

    private final Vertx vertx = Vertx.vertx();
    private final List<FakeSocket> opened = new ArrayList<>();
    private final List<GossipAddress> sources = new ArrayList<>();
    private final GossipSocket socket = new DualStackTransport(
                    (owner, address) -> Future.succeededFuture(new FakeSocket(address)),
                    () -> true,
                    VertxAwareLoggerFactory.of(DualStackTransportTest.class))
            .open(vertx, GossipAddress.parse("10.0.0.1:7280"))
            .result()
            .datagramHandler(datagram -> sources.add(datagram.source()));

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void opensASecondSocketOnlyForTheOtherVersionAndClosesBoth() {
        socket.send(BYTES, PEER);
        assertThat(opened).hasSize(1);

        socket.send(BYTES, PEER_6);
        socket.send(BYTES, PEER_6);
        assertThat(opened).map(each -> each.targets).containsExactly(List.of(PEER), List.of(PEER_6, PEER_6));

        socket.close();
        socket.send(BYTES, PEER_6);
        assertThat(opened).hasSize(2).allMatch(each -> each.isClosed);
    }

    @Test
    void theSecondSocketAcceptsOnlyResponses() {
        socket.send(BYTES, PEER_6);

        opened.get(1).receiver.handle(new Datagram(BYTES, GossipAddress.parse("[fd00::3]:7280")));
        opened.get(1).receiver.handle(new Datagram(BYTES, PEER_6));

        assertThat(sources).containsExactly(PEER_6);
    }

    @Test
    void replacesABrokenSecondSocket() {
        socket.send(BYTES, PEER_6);
        opened.get(1).onBroken.handle(new IllegalStateException("broken"));
        socket.send(BYTES, PEER_6);

        assertThat(opened).map(each -> each.isClosed).containsExactly(false, true, false);
    }

    private final class FakeSocket implements GossipSocket {
        private final GossipAddress address;
        final List<GossipAddress> targets = new ArrayList<>();
        Handler<Datagram> receiver = datagram -> {};
        Handler<Throwable> onBroken = failure -> {};
        boolean isClosed;

        FakeSocket(GossipAddress address) {
            this.address = address;
            opened.add(this);
        }

        @Override
        public GossipAddress localAddress() {
            return address;
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            targets.add(target);
            return Future.succeededFuture();
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            receiver = handler;
            return this;
        }

        @Override
        public GossipSocket brokenHandler(Handler<Throwable> handler) {
            onBroken = handler;
            return this;
        }

        @Override
        public Future<Void> close() {
            isClosed = true;
            return Future.succeededFuture();
        }
    }
}
