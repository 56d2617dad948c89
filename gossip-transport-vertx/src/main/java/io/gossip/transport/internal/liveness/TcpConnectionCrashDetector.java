/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.internal.liveness.Suspect.Evidence;
import io.gossip.transport.internal.peer.PeerIdentityFrame;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.ExponentialBackoff;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects crashed processes immediately. Each member keeps idle TCP connections to its two neighbours in identity
 * order, and accepts theirs. The operating system closes these connections when a process ends, whatever the cause.
 *
 * <p>A closed or refused connection is not a proof, but only evidence for the {@link Prober}. A member that confirms a crash
 * announces it in a reserved key. Every other member then runs its own check, and decides for itself. Confined to the node's context.
 */
public final class TcpConnectionCrashDetector {
    private static final long FIRST_RETRY_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 30_000;

    /**
     * An incoming connection is closed at this interval unless its peer is a live member, and has not replaced it. That
     * removes the connections whose end the peer could not report.
     */
    private static final long REVIEW_MILLIS = 10_000;

    /** A connection is replaced if a keep-alive is unanswered for this long, because a firewall may have lost its state. */
    private static final long RESPONSE_MILLIS = 8_000;

    /** The same for the greeting, which may have to wait for a TLS handshake. */
    private static final long GREETING_MILLIS = 10_000;

    /** The maximum random delay before checking a reported crash, because all members connect to the same port. */
    private static final int MAX_JITTER_MILLIS = 20;

    private final PeerPortConnectionHandle.Network network;
    private final TimerScheduler timers;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Prober.Node node;
    private final LivenessRing ring;
    private final Prober prober;
    private final Deque<String> reportedCrashes = new ArrayDeque<>();
    private final Set<Incoming> incoming = new LinkedHashSet<>();
    private final Map<NodeIdentity, Outgoing> outgoing = new HashMap<>();
    private boolean neighbourJustCrashed;
    private boolean isStopped;

    /** Creates a detector. {@code network} is already listening, and is closed when the detector stops. */
    public TcpConnectionCrashDetector(
            MemberTable members,
            PeerPortConnectionHandle.Network network,
            TimerScheduler timers,
            LongSupplier nanoTime,
            RandomGenerator random,
            Prober prober,
            Prober.Node node) {
        this.network = network;
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.random = random;
        this.node = node;
        this.ring = new LivenessRing(members);
        this.prober = prober;
        prober.attach(new Connections());
    }

    /** Starts to accept connections, and announces the port. */
    public void begin() {
        node.write(ReservedKeys.LIFE_LINE, Integer.toString(network.acceptWith(this::accepted)));
    }

    /** Checks reported crashes and displaced members, and updates the connections to the neighbours. */
    public void changed(List<MemberEvent> events) {
        if (isStopped
                || events.stream()
                        .noneMatch(event ->
                                event.concerns(ReservedKeys.LIFE_LINE, ReservedKeys.GONE, ReservedKeys.SILENT))) {
            return;
        }
        withdrawRefutedReports(events);
        events.stream()
                .flatMap(event -> Stream.concat(ring.reportedCrashes(event), ring.displaced(event)))
                .distinct()
                .forEach(suspect -> timers.setTimer(
                        1 + random.nextInt(MAX_JITTER_MILLIS), () -> prober.tell(suspect, Evidence.CRASH_REPORTED)));
        Set<NodeIdentity> neighbours = ring.neighbours();
        outgoing.values().removeIf(link -> {
            boolean isObsolete = !neighbours.contains(link.neighbour);
            if (isObsolete) {
                link.stop(true);
            }
            return isObsolete;
        });
        for (NodeIdentity neighbour : neighbours) {
            outgoing.computeIfAbsent(neighbour, added -> new Outgoing(added, neighbourJustCrashed));
        }
        prober.watch(neighbours, events);
    }

    /** A false report would otherwise make the next partition of that member look like its end. */
    private void withdrawRefutedReports(List<MemberEvent> events) {
        for (MemberEvent event : events) {
            if (event instanceof MemberEvent.StateChanged
                    && event.member().isLive()
                    && reportedCrashes.removeIf(
                            name -> name.equals(event.member().name()))) {
                node.write(ReservedKeys.GONE, String.join("\n", reportedCrashes));
            }
        }
    }

    /** Checks a member at whose address an unknown node has responded, so that the bus stops sending there. */
    public void mayBeReplaced(NodeIdentity member) {
        prober.tell(member, Evidence.LINE_CLOSED);
    }

    /** Closes all connections: with a release frame after a graceful leave, and otherwise as a crash would. */
    public void stop(boolean hasLeft) {
        isStopped = true;
        network.close();
        outgoing.values().forEach(link -> link.stop(hasLeft));
        incoming.forEach(accepted -> accepted.stop(hasLeft));
    }

    /** A connection without recent keep-alives proves nothing, because its end may have gone unnoticed. */
    private boolean isConnected(NodeIdentity member) {
        return incoming.stream().anyMatch(accepted -> Objects.equals(member, accepted.other) && accepted.isInUse());
    }

    private final class Connections implements Prober.LifeLine {
        @Override
        public void keepAliveNow(NodeIdentity neighbour) {
            Outgoing link = outgoing.get(neighbour);
            if (link != null && link.isIdle) {
                link.keepAlive();
            }
        }

        @Override
        public Suspect.Line incomingLine(NodeIdentity member) {
            if (isConnected(member)) {
                return Suspect.Line.IN_USE;
            }
            boolean isOpen = incoming.stream().anyMatch(accepted -> Objects.equals(member, accepted.other));
            return isOpen ? Suspect.Line.IDLE : Suspect.Line.NONE;
        }

        @Override
        public void gone(NodeIdentity member, Suspect.Cause cause) {
            // Several members may have crashed together. If the next neighbour refuses too,
            // a firewall is not the likely cause, unless this one has refused all along.
            Outgoing link = outgoing.get(member);
            neighbourJustCrashed = link != null && link.mayHaveBeenOpen && cause != Suspect.Cause.REFUSED;
            node.gone(member);
            neighbourJustCrashed = false;
            if (cause != Suspect.Cause.REPORTED) {
                reportedCrashes.remove(member.toString());
                reportedCrashes.addFirst(member.toString());
                if (reportedCrashes.size() > MemberTable.MAX_REPORTED) {
                    reportedCrashes.removeLast();
                }
                node.write(ReservedKeys.GONE, String.join("\n", reportedCrashes));
            }
        }
    }

    /** Takes over an incoming connection. */
    PeerPortConnectionHandle.Listener accepted(PeerPortConnectionHandle connection) {
        Incoming accepted = new Incoming(connection);
        incoming.add(accepted);
        accepted.reviewLater();
        return accepted;
    }

    /** The connection to a neighbour, which is reopened for as long as that member is a neighbour. */
    private final class Outgoing implements PeerPortConnectionHandle.Listener {
        final NodeIdentity neighbour;
        private final ExponentialBackoff backoff = new ExponentialBackoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);
        private boolean suspectsOnRefusedConnect;
        /** False while a firewall may have rejected every attempt. */
        private boolean mayHaveBeenOpen;
        /** A neighbour that has left refuses connections, and the news of its leave may still be on its way. */
        private boolean wasReleased;
        /** Whether the connection is open, and no response is outstanding. */
        private boolean isIdle;

        private @Nullable PeerPortConnectionHandle connection;
        private TimerHandle timer = TimerHandle.NONE;

        Outgoing(NodeIdentity neighbour, boolean suspectsOnRefusedConnect) {
            this.neighbour = neighbour;
            this.suspectsOnRefusedConnect = suspectsOnRefusedConnect;
            this.mayHaveBeenOpen = suspectsOnRefusedConnect;
            connect();
        }

        private void connect() {
            GossipAddress target = ring.livenessAddressOf(neighbour);
            if (target != null) {
                connection = network.connect(target, PeerIdentityFrame.Purpose.LIVENESS, this);
                after(GREETING_MILLIS, this::replace);
            }
        }

        @Override
        public void identified(NodeIdentity other) {
            suspectsOnRefusedConnect = false;
            mayHaveBeenOpen = true;
            wasReleased = false;
            backoff.reset();
            isIdle = true;
            after(ProbeTimes.KEEP_ALIVE_MILLIS, this::keepAlive);
            prober.tell(neighbour, other.equals(neighbour) ? Evidence.LINE_RESPONDED : Evidence.LINE_CLOSED);
        }

        private void after(long millis, Runnable step) {
            timer.cancel();
            timer = timers.setTimer(millis, step);
        }

        private void keepAlive() {
            isIdle = false;
            Objects.requireNonNull(connection, "the timer ends with the connection")
                    .keepAlive();
            after(RESPONSE_MILLIS, this::replace);
        }

        // A reset would look like a crash. The release does not wait, because a few frames never fill the kernel's
        // buffer.
        private void replace() {
            Objects.requireNonNull(connection, "the timer ends with the connection")
                    .release();
            connection = null;
            connect();
        }

        @Override
        public void ended(PeerPortConnectionHandle.End how) {
            connection = null;
            isIdle = false;
            after(backoff.nextMillis(), this::connect);
            Evidence refusal = suspectsOnRefusedConnect ? Evidence.LINE_CLOSED : Evidence.LINE_REFUSED;
            suspectsOnRefusedConnect = false;
            switch (how) {
                case CLOSED -> {
                    mayHaveBeenOpen = true;
                    prober.tell(neighbour, Evidence.LINE_CLOSED);
                }
                case REFUSED -> {
                    if (!wasReleased) {
                        prober.tell(neighbour, refusal);
                    }
                }
                case RELEASED -> wasReleased = true;
                case FAILED -> {}
            }
        }

        void stop(boolean hasLeft) {
            timer.cancel();
            end(connection, hasLeft);
        }
    }

    private static void end(@Nullable PeerPortConnectionHandle connection, boolean hasLeft) {
        if (connection != null && hasLeft) {
            connection.release();
        } else if (connection != null) {
            connection.close();
        }
    }

    /** The connection of another member to this node. */
    private final class Incoming implements PeerPortConnectionHandle.Listener {
        final PeerPortConnectionHandle connection;
        private @Nullable NodeIdentity other;
        private long lastKeepAliveNanos;
        private TimerHandle timer = TimerHandle.NONE;

        Incoming(PeerPortConnectionHandle connection) {
            this.connection = connection;
        }

        boolean isInUse() {
            return nanoTime.getAsLong() - lastKeepAliveNanos
                    < TimeUnit.MILLISECONDS.toNanos(2 * ProbeTimes.KEEP_ALIVE_MILLIS);
        }

        void reviewLater() {
            timer = timers.setTimer(REVIEW_MILLIS, () -> {
                if (other == null || !ring.isLive(other)) {
                    incoming.remove(this);
                    connection.close();
                } else if (!isInUse() && isConnected(other)) { // a paused member is silent too
                    incoming.remove(this);
                    connection.release();
                } else {
                    reviewLater();
                }
            });
        }

        @Override
        public void identified(NodeIdentity other) {
            this.other = other;
            lastKeepAliveNanos = nanoTime.getAsLong();
        }

        @Override
        public void ended(PeerPortConnectionHandle.End how) {
            timer.cancel();
            incoming.remove(this);
            if (how == PeerPortConnectionHandle.End.CLOSED && other != null) {
                prober.tell(other, Evidence.LINE_CLOSED);
            }
        }

        void stop(boolean hasLeft) {
            timer.cancel();
            end(connection, hasLeft);
        }
    }
}
