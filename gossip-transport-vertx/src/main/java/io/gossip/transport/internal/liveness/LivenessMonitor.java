/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.peer.GreetingFrame;
import io.gossip.transport.internal.peer.PeerPortConnection;
import io.gossip.transport.internal.timer.Backoff;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.Timers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Knows of the death of a process at once: idle TCP connections lead to both neighbours in identity order, and theirs come
 * in. The system closes them when a process ends, whatever it died of.
 *
 * <p>A line that closes is no proof, only a reason to ask ({@link CrashVerifier}). Who finds a member gone tells all others by a key
 * of its own; for them that is a reason to ask, too, and each decides for itself. Confined.
 */
public final class LivenessMonitor {
    private static final long FIRST_RETRY_MILLIS = 100;
    private static final long LONGEST_RETRY_MILLIS = 30_000;

    /** Whoever is no member after this time has lost its way; so has a line whose other end vanished without a word. */
    private static final long REVIEW_MILLIS = 10_000;

    /** Far below the idle timeouts of firewalls, NAT and proxies, which start at some tens of seconds. */
    private static final long KEEP_ALIVE_MILLIS = 5_000;

    /** After so many keep-alives without a response, a line is replaced: a firewall may have lost its state. */
    private static final int MAX_UNANSWERED = 2;

    /** All who were told ask at the same port. */
    private static final int LONGEST_WAIT_MILLIS = 20;

    /** What the line has its node do. */
    public interface Node {
        /** Sends a SYN to an address. */
        void ask(GossipAddress member);

        /** The process of a member is gone. */
        void gone(NodeIdentity member);

        /** Writes a reserved key. */
        void write(String key, String value);
    }

    private final PeerPortConnection.Network network;
    private final Timers timers;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Node node;
    private final LivenessRing roster;
    private final CrashVerifier inquiries;
    private final Deque<String> foundGone = new ArrayDeque<>();
    private final Set<Guest> guests = new HashSet<>();
    private final Map<NodeIdentity, Line> lines = new HashMap<>();
    private boolean isBereaved;
    private boolean isStopped;

    /** {@code network} listens already, and is closed with the line. */
    public LivenessMonitor(
            NodeIdentity self,
            PeerPortConnection.Network network,
            Timers timers,
            LongSupplier nanoTime,
            RandomGenerator random,
            Node node) {
        this.network = network;
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.random = random;
        this.node = node;
        this.roster = new LivenessRing(self);
        this.inquiries = new CrashVerifier(network, timers, nanoTime, roster, node::ask, this::isConnected, this::gone);
    }

    /** Lets others in, and tells them where. */
    public void begin() {
        node.write(ReservedKeys.LIFE_LINE, Integer.toString(network.acceptWith(this::accepted)));
    }

    /** The cluster changed. */
    public void changed(List<ClusterEvent> events) {
        if (isStopped) {
            return;
        }
        for (NodeIdentity told : roster.changed(events)) {
            timers.setTimer(1 + random.nextInt(LONGEST_WAIT_MILLIS), () -> inquire(told, false));
        }
        Set<NodeIdentity> neighbours = roster.neighbours();
        lines.values().removeIf(line -> {
            boolean isOver = !neighbours.contains(line.neighbour);
            if (isOver) {
                line.stop(true);
            }
            return isOver;
        });
        for (NodeIdentity neighbour : neighbours) {
            lines.computeIfAbsent(neighbour, added -> new Line(added, isBereaved));
        }
    }

    /** A datagram came from an address. */
    public void heard(GossipAddress source) {
        inquiries.heard(source);
    }

    /** Ends all lines: as the end of the process would, or with a word if the member has left. */
    public void stop(boolean hasLeft) {
        isStopped = true;
        network.close();
        inquiries.stop();
        lines.values().forEach(line -> line.stop(hasLeft));
        guests.forEach(guest -> guest.stop(hasLeft));
    }

    private void inquire(NodeIdentity member, boolean witnessed) {
        if (!isStopped) {
            inquiries.begin(member, witnessed);
        }
    }

    /** A line without recent keep-alives proves nothing, because its end may have gone unnoticed. */
    private boolean isConnected(NodeIdentity member) {
        long sinceNanos = nanoTime.getAsLong() - TimeUnit.MILLISECONDS.toNanos(MAX_UNANSWERED * KEEP_ALIVE_MILLIS);
        return guests.stream()
                .anyMatch(guest -> Objects.equals(member, guest.other) && guest.heardNanos - sinceNanos > 0);
    }

    private void gone(NodeIdentity member, boolean witnessed) {
        // Several may have died together: then the next one behind it refuses, too, and that is no firewall.
        isBereaved = lines.containsKey(member);
        node.gone(member);
        isBereaved = false;
        if (witnessed) {
            foundGone.addFirst(member.toString());
            if (foundGone.size() > LivenessRing.MOST_NAMED) {
                foundGone.removeLast();
            }
            node.write(ReservedKeys.GONE, String.join("\n", foundGone));
        }
    }

    /** A connection came in. */
    PeerPortConnection.Owner accepted(PeerPortConnection connection) {
        Guest guest = new Guest(connection);
        guests.add(guest);
        guest.reviewLater();
        return guest;
    }

    /** Our line to a neighbour, tried again for as long as it is one. */
    private final class Line implements PeerPortConnection.Owner {
        final NodeIdentity neighbour;
        private final Backoff backoff = new Backoff(FIRST_RETRY_MILLIS, LONGEST_RETRY_MILLIS);
        private boolean isRefusalSuspicious;
        private int unanswered;
        private @Nullable PeerPortConnection connection;
        private TimerHandle timer = TimerHandle.NONE;

        Line(NodeIdentity neighbour, boolean isRefusalSuspicious) {
            this.neighbour = neighbour;
            this.isRefusalSuspicious = isRefusalSuspicious;
            connect();
        }

        private void connect() {
            GossipAddress target = roster.lineOf(neighbour);
            if (target != null) {
                connection = network.connect(target, GreetingFrame.Purpose.LINE, this);
            }
        }

        @Override
        public void greeted(NodeIdentity other) {
            isRefusalSuspicious = false;
            backoff.reset();
            unanswered = 0;
            keepAliveLater();
            if (!other.equals(neighbour)) {
                inquire(neighbour, true);
            }
        }

        private void keepAliveLater() {
            timer.cancel();
            timer = timers.setTimer(KEEP_ALIVE_MILLIS, this::keepAlive);
        }

        private void keepAlive() {
            PeerPortConnection open = Objects.requireNonNull(connection, "the timer ends with the connection");
            if (unanswered++ < MAX_UNANSWERED) {
                open.keepAlive();
                keepAliveLater();
            } else {
                open.release();
                connection = null;
                connect();
            }
        }

        @Override
        public void ended(PeerPortConnection.End how) {
            connection = null;
            timer.cancel();
            timer = timers.setTimer(backoff.nextMillis(), this::connect);
            boolean isCause = how == PeerPortConnection.End.CLOSED
                    || (how == PeerPortConnection.End.REFUSED && isRefusalSuspicious);
            isRefusalSuspicious = false;
            if (isCause) {
                inquire(neighbour, true);
            }
        }

        void stop(boolean hasLeft) {
            timer.cancel();
            end(connection, hasLeft);
        }
    }

    private static void end(@Nullable PeerPortConnection connection, boolean hasLeft) {
        if (connection != null && hasLeft) {
            connection.release();
        } else if (connection != null) {
            connection.close();
        }
    }

    /** The line of somebody else, to us. */
    private final class Guest implements PeerPortConnection.Owner {
        final PeerPortConnection connection;
        private @Nullable NodeIdentity other;
        private long heardNanos;
        private TimerHandle timer = TimerHandle.NONE;

        Guest(PeerPortConnection connection) {
            this.connection = connection;
        }

        void reviewLater() {
            timer = timers.setTimer(REVIEW_MILLIS, () -> {
                if (other != null && roster.isLive(other)) {
                    reviewLater();
                } else {
                    guests.remove(this);
                    connection.close();
                }
            });
        }

        @Override
        public void greeted(NodeIdentity other) {
            this.other = other;
            heardNanos = nanoTime.getAsLong();
        }

        @Override
        public void ended(PeerPortConnection.End how) {
            timer.cancel();
            guests.remove(this);
            if (how == PeerPortConnection.End.CLOSED && other != null) {
                inquire(other, true);
            }
        }

        void stop(boolean hasLeft) {
            timer.cancel();
            end(connection, hasLeft);
        }
    }
}
