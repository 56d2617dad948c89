/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.address;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.SeedPorts;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.socket.ForwardingTransport;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A decorator that lets a member on a spare port take over the port of a seed on its host, once the process that had it has ended.
 * Otherwise no member on another host could join through that seed.
 *
 * <p>The member keeps its address, which is part of its identity, and opens a second socket. What it sends to a peer while it handles
 * that peer's datagram leaves through the socket at which the datagram arrived, so the peer sees what it would see of a load balancer.
 * The decorator sits below the encryption, whose challenges must take that way too.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class SeedPortTransport extends ForwardingTransport {
    /**
     * A port is taken at the second check that finds no live member there. The other members need that time to confirm a crash,
     * for which the port must be closed.
     */
    private static final long CHECK_MILLIS = 1_000;

    private final NodeAddressSelector addresses;
    private final TimerScheduler timers;
    private final Logger logger;
    private Predicate<GossipAddress> isVacant = seed -> false;
    private Consumer<String> announcer = ports -> {};

    public SeedPortTransport(Transport delegate, NodeAddressSelector addresses, TimerScheduler timers, Logger logger) {
        super(delegate);
        this.addresses = addresses;
        this.timers = timers;
        this.logger = logger;
    }

    /** Allows takeovers from now on. {@code announce} writes the key of {@link SeedPorts}. */
    public void begin(MemberTable members, Consumer<String> announce) {
        isVacant = seed -> SeedPorts.liveAt(members, seed).findAny().isEmpty();
        announcer = announce;
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        Future<GossipSocket> opened = delegate.open(vertx, listenAddress);
        return addresses.isSpare(listenAddress) ? opened.map(own -> new Sockets(vertx, own)) : opened;
    }

    private record Request(GossipAddress source, GossipSocket socket) {}

    private final class Sockets extends GossipSocket.Forwarding {
        private final Vertx vertx;
        private final Map<GossipAddress, GossipSocket> taken = new TreeMap<>();
        private List<GossipAddress> vacant = List.of();
        private Handler<Datagram> receiver = datagram -> {};
        private @Nullable Request handled;
        private Future<?> opening = Future.succeededFuture();
        private TimerHandle timer;
        private boolean isClosed;

        Sockets(Vertx vertx, GossipSocket own) {
            super(own);
            this.vertx = vertx;
            timer = timers.setTimer(CHECK_MILLIS, this::check);
        }

        private void check() {
            List<GossipAddress> seeds = addresses.missedSeeds();
            List.copyOf(taken.keySet()).stream()
                    .filter(seed -> !seeds.contains(seed))
                    .forEach(this::release);
            List<GossipAddress> before = vacant;
            vacant = seeds.stream()
                    .filter(isVacant.and(seed -> !taken.containsKey(seed)))
                    .toList();
            // A failure is normal: another copy was faster, or the port belongs to a process that is not a live member.
            opening = Future.join(vacant.stream()
                            .filter(before::contains)
                            .map(seed -> delegate.open(vertx, seed).compose(this::serve))
                            .toList())
                    .andThen(tried -> {
                        if (!isClosed) {
                            timer = timers.setTimer(CHECK_MILLIS, this::check);
                        }
                    });
        }

        private Future<Void> serve(GossipSocket socket) {
            if (isClosed) {
                return socket.close();
            }
            GossipAddress seed = socket.localAddress();
            taken.put(seed, socket);
            socket.datagramHandler(datagram -> received(datagram, socket)).brokenHandler(failure -> release(seed));
            announcer.accept(SeedPorts.format(taken.keySet()));
            logger.log(Level.INFO, "This member now also answers at the seed address " + seed + ", which was free");
            return Future.succeededFuture();
        }

        private Future<Void> release(GossipAddress seed) {
            GossipSocket socket = taken.remove(seed);
            if (socket == null) {
                return Future.succeededFuture();
            }
            announcer.accept(SeedPorts.format(taken.keySet()));
            return socket.close();
        }

        private void received(Datagram datagram, GossipSocket socket) {
            handled = new Request(datagram.source(), socket);
            try {
                receiver.handle(datagram);
            } finally {
                handled = null;
            }
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            receiver = handler;
            return super.datagramHandler(handler);
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            if (taken.containsKey(target)) {
                return Future.succeededFuture(); // it would reach this member
            }
            Request request = handled;
            return request != null && request.source.equals(target)
                    ? request.socket.send(datagram, target)
                    : super.send(datagram, target);
        }

        @Override
        public Future<Void> close() {
            isClosed = true;
            timer.cancel();
            List<Future<Void>> released =
                    List.copyOf(taken.keySet()).stream().map(this::release).toList();
            return Future.join(opening, Future.join(released)).transform(closed -> super.close());
        }
    }
}
