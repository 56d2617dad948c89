/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.index.Provider;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.vertx.ConnectionTap;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends the calls to a machine that stays lost. TCP never notices that loss while the caller only waits.
 *
 * <p>A connection is closed when its member has been dead, and it has delivered no byte, for a minute. Neither fact suffices alone: a
 * long poll is silent, and the server of a dead sidecar can still be streaming. Connections are followed until they close, and not
 * through their {@link Endpoint}, because a provider can withdraw its offer and then be lost.
 *
 * <p>Where Vert.x hides the bytes, as on the module path, each request is followed instead, until the headers of its response.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class ConnectionWatch {
    private static final Logger LOG = VertxAwareLoggerFactory.of(ServiceClient.class);
    private static final long LIMIT_NANOS = MINUTES.toNanos(1);
    private static final long CANCEL = 8;

    /** A connection, or a request. */
    private static final class Watched {
        final HostPort address;
        final @Nullable ConnectionTap tap;
        final Consumer<Throwable> abort;

        /** Null once the member has left, because its server may take any time to finish. */
        @Nullable
        NodeIdentity member;

        boolean isDead;
        boolean isTapped;

        /** While the member is dead, the later of its death and the last byte. */
        volatile long silentSince;

        Watched(HostPort address, @Nullable ConnectionTap tap, Consumer<Throwable> abort) {
            this.address = address;
            this.tap = tap;
            this.abort = abort;
        }
    }

    private final Discovery discovery;
    private final String service;
    private final Environment environment;
    private final TimerScheduler timers;
    private final Runnable listener = this::reviewSoon;

    /** At most one entry for each open connection or unanswered request. */
    private final Map<Object, Watched> watched = new LinkedHashMap<>();

    private @Nullable TimerHandle timer;
    private boolean isClosed;

    ConnectionWatch(Discovery discovery, String service, Environment environment, TimerScheduler timers) {
        this.discovery = discovery;
        this.service = service;
        this.environment = environment;
        this.timers = timers;
    }

    void start() {
        discovery.addMembersListener(listener);
    }

    synchronized void close() {
        isClosed = true;
        discovery.removeMembersListener(listener);
        watched.clear();
        cancelTimer();
    }

    /** Follows the connection of a request that is about to be handed out. */
    synchronized void add(HttpClientRequest request, Endpoint endpoint) {
        if (isClosed) {
            return;
        }
        HttpConnection connection = request.connection();
        Watched known = watched.get(connection);
        if (known != null) {
            known.member = endpoint.member;
            return;
        }
        ConnectionTap tap = ConnectionTap.of(connection);
        Watched added = new Watched(endpoint.offered, tap, aborter(request, tap));
        added.member = endpoint.member;
        watched.put(tap == null ? request : connection, added);
        if (tap == null) {
            request.response().onComplete(done -> remove(request));
        } else {
            tap.onClose(() -> remove(connection));
        }
        if (stateOf(endpoint.member) != MemberState.LIVE) {
            reviewSoon(); // The member may have died since the choice.
        }
    }

    private static Consumer<Throwable> aborter(HttpClientRequest request, @Nullable ConnectionTap tap) {
        if (tap == null) {
            return cause -> request.reset(CANCEL, cause);
        }
        if (request.version() == HttpVersion.HTTP_2) {
            return cause -> tap.abort(null); // Vert.x passes no failure of the channel on to its streams.
        }
        HttpConnection connection = request.connection();
        return cause -> {
            connection.exceptionHandler(logged -> {}); // Vert.x would log it again for each connection.
            tap.abort(cause);
        };
    }

    private synchronized void remove(Object key) {
        watched.remove(key);
    }

    private synchronized void reviewSoon() {
        if (!watched.isEmpty()) {
            reviewIn(0);
        }
    }

    private void reviewIn(long nanos) {
        cancelTimer();
        timer = timers.setTimer(NANOSECONDS.toMillis(nanos) + 1, this::review);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void review() {
        List<Watched> lost = removeLost();
        lost.stream().map(this::reason).distinct().forEach(reason -> LOG.log(Level.WARNING, reason));
        // This is outside the lock, because the application's handlers may run.
        lost.forEach(each -> each.abort.accept(new HttpClosedException(reason(each))));
    }

    private String reason(Watched lost) {
        return "The calls to service " + service + " at " + lost.address + " were ended, because member "
                + Objects.requireNonNull(lost.member).nodeId()
                + " has been dead, and no data has arrived, for a minute";
    }

    private synchronized List<Watched> removeLost() {
        long now = environment.nanoTime();
        watched.values().forEach(each -> update(each, now));
        List<Watched> lost =
                watched.values().stream().filter(each -> isLost(each, now)).toList();
        watched.values().removeIf(lost::contains);
        watched.values().stream()
                .filter(each -> each.isDead)
                .mapToLong(each -> LIMIT_NANOS - (now - each.silentSince))
                .min()
                .ifPresent(this::reviewIn);
        return lost;
    }

    private static boolean isLost(Watched each, long now) {
        return each.isDead && now - each.silentSince >= LIMIT_NANOS;
    }

    private void update(Watched each, long now) {
        MemberState state = each.member == null ? MemberState.LEFT : stateOf(each.member);
        if (state == MemberState.LEFT) {
            each.member = null;
        }
        boolean isDead = state == MemberState.DEAD && !passToSuccessor(each);
        if (isDead && (!each.isDead || (each.tap != null && each.tap.isPaused()))) {
            each.silentSince = now;
        }
        each.isDead = isDead;
        if (isDead && each.tap != null && !each.isTapped) {
            each.isTapped = true; // only now, so that the calls to live members pay nothing
            each.tap.onBytes(() -> each.silentSince = environment.nanoTime());
        }
    }

    /** A sidecar that has restarted is another member, and offers the same server. */
    private boolean passToSuccessor(Watched each) {
        for (Provider provider : discovery.index().providers(service, Selection.ALL)) {
            if (provider.address().equals(each.address)) {
                each.member = provider.listed().member();
                return true;
            }
        }
        return false;
    }

    private MemberState stateOf(NodeIdentity member) {
        ClusterPicture picture = Objects.requireNonNull(discovery.picture());
        return picture.member(member).map(MemberPicture::state).orElse(MemberState.DEAD);
    }
}
