/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.startup.MaybeInMemory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A transport that records outgoing datagrams. */
final class RecordingTransport implements Transport, MaybeInMemory {
    private static final int MAX_RECORDED = 20_000;

    private final Transport delegate;
    private final ConcurrentLinkedQueue<Sent> recorded = new ConcurrentLinkedQueue<>();

    private final AtomicInteger counter = new AtomicInteger();

    /** A datagram that was sent. */
    @SuppressWarnings("ArrayRecordComponent")
    record Sent(byte[] datagram, GossipAddress target) {
        boolean contains(String text) {
            return new String(datagram, StandardCharsets.ISO_8859_1)
                    .contains(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        }
    }

    RecordingTransport(Transport delegate) {
        this.delegate = delegate;
    }

    /** Returns the recorded datagrams, which are the first ones up to a limit. */
    List<Sent> recorded() {
        return List.copyOf(recorded);
    }

    void forget() {
        recorded.clear();
        counter.set(0);
    }

    @Override
    public boolean isInMemory() {
        return MaybeInMemory.test(delegate);
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return delegate.open(vertx, listenAddress).map(Recording::new);
    }

    private final class Recording extends GossipSocket.Forwarding {

        Recording(GossipSocket socket) {
            super(socket);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            if (counter.incrementAndGet() <= MAX_RECORDED) {
                recorded.add(new Sent(datagram.clone(), target));
            }
            return super.send(datagram, target);
        }
    }
}
