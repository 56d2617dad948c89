/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.security.EncryptedTransport;
import io.gossip.transport.internal.security.ReplayProtectedDatagramEncryption;
import io.gossip.transport.internal.security.SharedSecret;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DualStackTransportTest {
    private static final GossipAddress PEER = GossipAddress.parse("10.0.0.2:7280");
    private static final GossipAddress PEER_6 = GossipAddress.parse("[fd00::2]:7280");
    private static final byte[] BYTES = {1};

    private final Vertx vertx = Vertx.vertx();
    private final List<FakeSocket> opened = new ArrayList<>();
    private final List<GossipAddress> sources = new ArrayList<>();
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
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
    void theSecondSocketAcceptsOnlyAddressesThatItHasContacted() {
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

    @Test
    void encryptedMessagesArriveWhileTheyAlternateBetweenTheSockets() {
        List<Byte> received = new ArrayList<>();
        List<GossipAddress> senders = new ArrayList<>();
        GossipSocket four = encrypted(PEER).datagramHandler(datagram -> senders.add(datagram.source()));
        GossipSocket six = encrypted(PEER_6).datagramHandler(datagram -> received.add(datagram.bytes()[0]));
        six.send(BYTES, PEER);
        deliverAll();
        GossipAddress secondOfSix = senders.get(0);

        for (byte i = 0; i < 6; i++) {
            four.send(new byte[] {i}, i % 2 == 0 ? PEER_6 : secondOfSix);
            if (i < 2) { // the later ones overlap with the challenges
                deliverAll();
            }
        }
        deliverAll();

        assertThat(received).map(Byte::intValue).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5);
    }

    private GossipSocket encrypted(GossipAddress address) {
        Logger logger = VertxAwareLoggerFactory.of(DualStackTransportTest.class);
        Transport fake = (owner, local) -> Future.succeededFuture(new FakeSocket(local));
        Transport both = new DualStackTransport(fake, () -> true, logger);
        List<SharedSecret> secrets = List.of(SharedSecret.of("0123456789abcdef0123456789abcdef"));
        ReplayProtectedDatagramEncryption encryption =
                new ReplayProtectedDatagramEncryption("cluster", secrets, new SecureRandom());
        return new EncryptedTransport(both, encryption, PlainDatagrams.REFUSE, () -> 0, logger)
                .open(vertx, address)
                .result();
    }

    private void deliverAll() {
        while (!inFlight.isEmpty()) {
            inFlight.remove().run();
        }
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
            opened.stream()
                    .filter(other -> other.address.equals(target))
                    .forEach(other -> inFlight.add(() -> other.receiver.handle(new Datagram(datagram, address))));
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
