/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.startup.MaybeInMemory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/**
 * A transport that delays the start of gossip by holding received datagrams back until a future completes. A node sends
 * keys only in response to a datagram, or to members that it has heard from, so until then no other member learns its
 * keys.
 */
public final class GossipStartupGateTransport implements Transport, MaybeInMemory {
    /** The buffer's capacity. Further datagrams are dropped, and gossip repeats them. */
    private static final int MAX_HELD = 16;

    private final Transport transport;
    private final Future<?> release;

    public GossipStartupGateTransport(Transport transport, Future<?> release) {
        this.transport = transport;
        this.release = release;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        Context context = vertx.getOrCreateContext();
        return transport
                .open(vertx, listenAddress)
                .map(socket -> release.isComplete() ? socket : hold(socket, context));
    }

    private GossipSocket hold(GossipSocket socket, Context context) {
        GatedSocket held = new GatedSocket(socket);
        release.onComplete(done -> context.runOnContext(ignored -> held.release()));
        return held;
    }

    @Override
    public int payloadBytes(int datagramBytes) {
        return transport.payloadBytes(datagramBytes);
    }

    @Override
    public boolean hasTcp() {
        return transport.hasTcp();
    }

    @Override
    public boolean isInMemory() {
        return MaybeInMemory.test(transport);
    }

    private static final class GatedSocket extends GossipSocket.Forwarding {
        private final List<Datagram> held = new ArrayList<>();
        private Handler<Datagram> handler = dropped -> {};
        private boolean isReleased;

        GatedSocket(GossipSocket socket) {
            super(socket);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> value) {
            handler = value;
            return super.datagramHandler(this::received);
        }

        private void received(Datagram datagram) {
            if (isReleased) {
                handler.handle(datagram);
            } else if (held.size() < MAX_HELD) {
                held.add(datagram);
            }
        }

        void release() {
            isReleased = true;
            List<Datagram> waiting = List.copyOf(held);
            held.clear();
            waiting.forEach(this::received);
        }

        @Override
        public Future<Void> close() {
            held.clear();
            handler = dropped -> {};
            return super.close();
        }
    }
}
