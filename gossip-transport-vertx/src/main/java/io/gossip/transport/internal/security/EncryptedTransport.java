/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Another transport whose datagrams are sealed on the way. It belongs to one start of one node, whatever sockets that opens, and is
 * confined to its context, except {@link #refused()}.
 */
public final class EncryptedTransport implements Transport {
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Transport actual;
    private final DatagramEncryption seal;
    private final RateLimitedLog log;
    private final Map<DatagramRejection, LongAdder> refused = Stream.of(DatagramRejection.values())
            .collect(Collectors.toUnmodifiableMap(why -> why, why -> new LongAdder()));
    private PlainDatagrams plain;

    public EncryptedTransport(Transport actual, DatagramEncryption seal, PlainDatagrams plain, Logger logger) {
        this.actual = actual;
        this.seal = seal;
        this.plain = plain;
        this.log = new RateLimitedLog(logger, System::nanoTime, LOG_PERIOD_NANOS);
    }

    void setPlaintextPolicy(PlainDatagrams value) {
        plain = value;
    }

    /** {@return how many datagrams were dropped, by the reason}; from any thread */
    public Map<String, Long> refused() {
        return refused.entrySet().stream()
                .collect(Collectors.toMap(
                        count -> count.getKey().name(),
                        count -> count.getValue().sum()));
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return actual.open(vertx, listenAddress).map(SealedSocket::new);
    }

    @Override
    public boolean hasTcp() {
        return actual.hasTcp();
    }

    @Override
    public int payloadBytes(int datagramBytes) {
        return actual.payloadBytes(datagramBytes) - DatagramEncryption.BYTES;
    }

    private void refuse(DatagramRejection why, Datagram datagram) {
        Objects.requireNonNull(refused.get(why)).increment();
        // Networks double datagrams, that is no news.
        log.log(why == DatagramRejection.REPLAYED ? Level.DEBUG : Level.WARNING, why, () -> text(why, datagram));
    }

    private static String text(DatagramRejection why, Datagram datagram) {
        return "refused a datagram of " + datagram.bytes().length + " bytes from " + datagram.source() + ": "
                + switch (why) {
                    case PLAIN -> "it is not sealed; a member without the secret cannot join";
                    case UNKNOWN_SECRET ->
                        "it is sealed with the secret " + DatagramEncryption.secretOf(datagram.bytes())
                                + ", which this member does not have";
                    case NOT_OPENED -> "it is damaged or forged, or of another cluster with the same secret";
                    case REPLAYED -> "it came before";
                };
    }

    private final class SealedSocket extends GossipSocket.Forwarding {
        private Handler<Datagram> owner = datagram -> {};

        SealedSocket(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            return super.send(plain == PlainDatagrams.SEND ? datagram : seal.encrypt(datagram, target), target);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            owner = handler;
            return super.datagramHandler(this::received);
        }

        private void received(Datagram datagram) {
            if (DatagramEncryption.isEncrypted(datagram.bytes())) {
                seal.open(datagram.bytes(), datagram.source(), new Opening(datagram));
            } else if (plain == PlainDatagrams.REFUSE) {
                refuse(DatagramRejection.PLAIN, datagram);
            } else {
                owner.handle(datagram);
            }
        }

        /** What comes of one datagram. */
        private final class Opening implements DatagramEncryption.Outlet {
            private final Datagram datagram;

            Opening(Datagram datagram) {
                this.datagram = datagram;
            }

            @Override
            public void opened(byte[] message, GossipAddress source) {
                owner.handle(new Datagram(message, source));
            }

            @Override
            public void send(byte[] sealed, GossipAddress target) {
                SealedSocket.super.send(sealed, target); // who is not reached is asked again
            }

            @Override
            public void refused(DatagramRejection why) {
                refuse(why, datagram);
            }
        }
    }
}
