/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.wire.SecretProbe;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A decorator that encrypts and authenticates the datagrams of another transport. It belongs to one run of one node,
 * across all sockets that the node opens. Confined to the node's context, except for {@link #rejectionCounts()}.
 */
public final class EncryptedTransport implements Transport {
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Transport delegate;
    private final ReplayProtectedDatagramEncryption encryption;
    private final RateLimitedLog log;
    private final Map<DatagramRejectionReason, LongAdder> rejections = Stream.of(DatagramRejectionReason.values())
            .collect(Collectors.toUnmodifiableMap(reason -> reason, reason -> new LongAdder()));
    private PlainDatagrams plain;
    private Predicate<GossipAddress> isNeighbour = source -> false;
    private Consumer<GossipAddress> mismatchHandler = source -> {};
    private Consumer<GossipAddress> echoHandler = source -> {};

    public EncryptedTransport(
            Transport delegate,
            ReplayProtectedDatagramEncryption encryption,
            PlainDatagrams plain,
            LongSupplier nanoClock,
            Logger logger) {
        this.delegate = delegate;
        this.encryption = encryption;
        this.plain = plain;
        this.log = new RateLimitedLog(logger, nanoClock, LOG_PERIOD_NANOS);
    }

    void setPlaintextPolicy(PlainDatagrams value) {
        plain = value;
    }

    /** Names the senders that may belong to another cluster, because the node knows them only from local discovery. */
    public void setNeighbours(Predicate<GossipAddress> value) {
        isNeighbour = value;
    }

    /** Sets the receiver of the unverified sources of datagrams that suggest differing secrets. */
    public void onMismatch(Consumer<GossipAddress> handler) {
        mismatchHandler = handler;
    }

    /** Sets the receiver of the unverified sources of datagrams that this transport has encrypted itself. */
    public void onEcho(Consumer<GossipAddress> handler) {
        echoHandler = handler;
    }

    /** {@return the number of dropped datagrams by reason} May be called from any thread. */
    public Map<String, Long> rejectionCounts() {
        return rejections.entrySet().stream()
                .collect(Collectors.toMap(
                        count -> count.getKey().name(),
                        count -> count.getValue().sum()));
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return delegate.open(vertx, listenAddress).map(EncryptedSocket::new);
    }

    @Override
    public boolean hasTcp() {
        return delegate.hasTcp();
    }

    @Override
    public int payloadBytes(int datagramBytes) {
        return delegate.payloadBytes(datagramBytes) - ReplayProtectedDatagramEncryption.BYTES;
    }

    private void reject(DatagramRejectionReason reason, Datagram datagram) {
        Objects.requireNonNull(rejections.get(reason)).increment();
        Level level = switch (reason) {
            case PLAIN, UNKNOWN_SECRET -> Level.WARNING;
            case NOT_OPENED -> isNeighbour.test(datagram.source()) ? Level.INFO : Level.WARNING;
            case REPLAYED -> Level.DEBUG; // networks duplicate datagrams
        };
        // The level is part of the subject, so that a neighbour cannot suppress a warning.
        log.log(level, List.of(reason, level), () -> text(reason, datagram));
        if (reason != DatagramRejectionReason.REPLAYED) {
            mismatchHandler.accept(datagram.source()); // the key also depends on the cluster id
        }
    }

    private static String text(DatagramRejectionReason reason, Datagram datagram) {
        return "rejected a datagram of " + datagram.bytes().length + " bytes from " + datagram.source() + ": "
                + switch (reason) {
                    case PLAIN ->
                        "it is not encrypted; give the sender the secret file. While a running cluster is"
                                + " being switched to encryption, keep plain=send on this member until all members have the file";
                    case UNKNOWN_SECRET ->
                        "it is encrypted with the secret "
                                + ReplayProtectedDatagramEncryption.secretOf(datagram.bytes())
                                + ", which this member does not have; compare the secret files";
                    case NOT_OPENED ->
                        "authentication failed; it is corrupt or forged, or from another cluster with the same secret."
                                + " If the sender is a member, compare the cluster ids";
                    case REPLAYED -> "it is a duplicate or a replay";
                };
    }

    private final class EncryptedSocket extends GossipSocket.Forwarding {
        private Handler<Datagram> receiver = datagram -> {};

        EncryptedSocket(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            boolean staysPlain = plain == PlainDatagrams.SEND || SecretProbe.matches(datagram);
            return super.send(staysPlain ? datagram : encryption.encrypt(datagram, target), target);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            receiver = handler;
            return super.datagramHandler(this::received);
        }

        private void received(Datagram datagram) {
            if (SecretProbe.matches(datagram.bytes())) {
                super.send(encryption.probeResponse(), datagram.source()); // if it is lost, another probe follows
            } else if (ReplayProtectedDatagramEncryption.isEncrypted(datagram.bytes())) {
                encryption.decrypt(datagram.bytes(), datagram.source(), new DecryptionResult(datagram));
            } else if (plain == PlainDatagrams.REFUSE) {
                reject(DatagramRejectionReason.PLAIN, datagram);
            } else {
                receiver.handle(datagram);
            }
        }

        /** Receives the result of decrypting one datagram. */
        private final class DecryptionResult implements ReplayProtectedDatagramEncryption.Sink {
            private final Datagram datagram;

            DecryptionResult(Datagram datagram) {
                this.datagram = datagram;
            }

            @Override
            public void decrypted(byte[] message, GossipAddress source) {
                receiver.handle(new Datagram(message, source));
            }

            @Override
            public void send(byte[] encrypted, GossipAddress target) {
                EncryptedSocket.super.send(
                        encrypted, target); // if it is lost, the next message triggers another challenge
            }

            @Override
            public void usesOtherSecret() {
                mismatchHandler.accept(datagram.source());
            }

            @Override
            public void echoed() {
                echoHandler.accept(datagram.source());
            }

            @Override
            public void rejected(DatagramRejectionReason reason) {
                reject(reason, datagram);
            }
        }
    }
}
