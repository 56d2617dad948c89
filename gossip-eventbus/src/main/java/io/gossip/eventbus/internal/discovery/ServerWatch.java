/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.internal.vertx.HttpServers;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.timer.TimerHandle;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the servers of a claim listen at its listed address.
 *
 * <p>A server does not tell its host, so one connection probes that. A server cannot move while it listens, so afterwards it is only
 * asked whether it has closed. Only a refusal by this machine counts: a host from {@code setHost}, or an advertised host that is not
 * local, may be behind NAT, and be reachable only by others.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class ServerWatch {
    private static final Logger LOG = VertxAwareLoggerFactory.of(ServerWatch.class);
    private static final long PERIOD_MILLIS = 1_000;
    private static final long PROBE_MILLIS = 1_000;

    private enum State {
        UNKNOWN(""),
        USABLE(""),
        CLOSED("server closed"),
        UNREACHABLE("server not listening on this address");

        final String cause;

        State(String cause) {
            this.cause = cause;
        }
    }

    private final Claim claim;
    private final LastingContext loop;
    private State state = State.USABLE;
    private Runnable onChange = () -> {};
    private Future<Void> review = Future.succeededFuture();

    /** Null unless the claim's servers are watched. */
    private @Nullable TimerHandle timer;

    /** The address whose probe has passed since the servers began to listen. */
    private @Nullable HostPort probed;

    /** The client of the latest probe. Nothing else closes it before its event loop ends, because the context outlasts Vert.x's resources. */
    private @Nullable NetClient prober;

    ServerWatch(Claim claim, LastingContext loop) {
        this.claim = claim;
        this.loop = loop;
    }

    boolean passes() {
        return state == State.USABLE;
    }

    /** {@return why callers cannot use the servers; empty if nothing is known to be wrong} */
    String cause() {
        return state.cause;
    }

    /**
     * Begins or continues to watch, after a server has been offered.
     *
     * @param isNew whether the claim has never been listed
     * @return completes with the first result
     */
    Future<Void> start(boolean isNew, Runnable listener) {
        onChange = listener;
        if (isNew) {
            state = State.UNKNOWN;
        }
        if (timer == null) {
            schedule();
        }
        probed = null; // the server may have replaced one on another interface
        return review();
    }

    /** Ends the watch, as when only a port is offered. */
    void stop() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (prober != null) {
            prober.close();
        }
        state = State.USABLE;
    }

    private void schedule() {
        timer = loop.setTimer(PERIOD_MILLIS, () -> {
            schedule();
            State before = state;
            review().onSuccess(done -> {
                if (state != before) {
                    onChange.run();
                }
            });
        });
    }

    private Future<Void> review() {
        GossipNode node = claim.member.node();
        if (node == null || !review.isComplete()) {
            return review;
        }
        HostPort address = claim.offer.address(node.self());
        if (claim.servers.stream().allMatch(HttpServers::isClosed)) {
            probed = null;
            become(State.CLOSED, address);
        } else if (claim.offer.host() != null || address.equals(probed)) {
            become(State.USABLE, address);
        } else {
            review = probe(address)
                    .andThen(ended -> judge(address, ended.cause()))
                    .otherwiseEmpty();
        }
        return review;
    }

    /** The probe connects from the address itself, so it fails in another way, and sends nothing, if that address is not local. */
    private Future<Void> probe(HostPort address) {
        return Future.succeededFuture().compose(begun -> {
            NetClient client =
                    loop.context().owner().createNetClient(new NetClientOptions().setLocalAddress(address.host()));
            prober = client;
            return loop.within(PROBE_MILLIS, client.connect(address.port(), address.host()))
                    .onComplete(ended -> client.close())
                    .mapEmpty();
        });
    }

    private void judge(HostPort address, @Nullable Throwable failure) {
        if (failure instanceof ConnectException) {
            become(State.UNREACHABLE, address);
        } else if (!(failure instanceof TimeoutException)) {
            probed = address;
            become(State.USABLE, address);
        } else if (state != State.UNREACHABLE) {
            become(State.USABLE, address); // a timeout proves nothing, so the next review probes again
        }
    }

    private void become(State next, HostPort address) {
        if (timer == null || next == state) {
            return;
        }
        String subject = "The server of " + claim.offer;
        if (next == State.CLOSED) {
            LOG.log(
                    Level.WARNING,
                    subject + " has closed, so it is not listed. Withdraw an offer before you close its server");
        } else if (next == State.UNREACHABLE) {
            LOG.log(
                    Level.WARNING,
                    subject + " refuses connections at " + address
                            + ", so it is not listed. Let it listen on that host or on"
                            + " all addresses, or name the host that callers use with OfferOptions.setHost");
        } else if (state != State.UNKNOWN) {
            LOG.log(Level.INFO, subject + " listens again");
        }
        state = next;
    }
}
