/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects that the machine of a member, or its network, has been lost. The kernel of a paused process still accepts
 * connections, so a member whose heartbeat is overdue and whose host responds to no connection attempt is unreachable. That
 * proves no end of its process: its next heartbeat makes it live again.
 *
 * <p>Only the two neighbours of a member watch it all the time, because only they know that its peer port is open. Early in
 * their check, they {@linkplain SilenceReports report} it, so that the checks of the others overlap with theirs. Each member
 * decides on its own probes.
 *
 * <p>Of the timeout, 30 % pass until a heartbeat is overdue, and 45 % in the check. The rest
 * allows for heartbeats that are still being relayed, and for the report to spread. A check counts probes instead of time, so a
 * pause of this node does not shorten it. Confined to the node's context.
 */
final class SilenceDetector {
    private static final int PROBES_PER_TIMEOUT = 40;
    private static final int PROBES_BEFORE_REPORT = 4;
    private static final int PROBES = 18;

    /** These probes follow the evidence that this node's own network works, which may have returned just now. */
    private static final int LAST_PROBES = 5;

    /** A peer port that stopped responding this long before the last heartbeat is blocked, and its silence says nothing. */
    private static final long BLOCKED_MILLIS = TcpConnectionCrashDetector.KEEP_ALIVE_MILLIS + 2_000;

    private final PeerPortConnectionHandle.Network network;
    private final TimerScheduler timers;
    private final LongSupplier nanoTime;
    private final LivenessRing ring;
    private final SilenceReports reports;
    private final TcpConnectionCrashDetector.Node node;
    private final Consumer<NodeIdentity> keepAlive;
    private final Map<NodeIdentity, Watch> watches = new LinkedHashMap<>();
    private final PauseTracker pauses;
    private long datagrams;

    /** Creates a detector. {@code keepAlive} sends one to a neighbour at once, if the connection allows it. */
    SilenceDetector(
            PeerPortConnectionHandle.Network network,
            TimerScheduler timers,
            LongSupplier nanoTime,
            LivenessRing ring,
            SilenceReports reports,
            TcpConnectionCrashDetector.Node node,
            Consumer<NodeIdentity> keepAlive) {
        this.network = network;
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.ring = ring;
        this.reports = reports;
        this.node = node;
        this.keepAlive = keepAlive;
        this.pauses = new PauseTracker(network, timers, ring, node, this::reportPause);
    }

    /** The report lasts just long enough for every member to try one connection. */
    private void reportPause(NodeIdentity member) {
        Watch watch = watches.get(member);
        if (watch != null && watch.wasConnected) {
            reports.add(member, overdueMillis());
        }
    }

    void roundEnded() {
        pauses.roundEnded();
    }

    /** Watches the neighbours and the reported members from now on, and no others. */
    void watch(Set<NodeIdentity> neighbours) {
        if (node.silenceTimeoutMillis() == 0) {
            return;
        }
        Set<NodeIdentity> reported = reports.suspects();
        Set<NodeIdentity> wanted = new LinkedHashSet<>(neighbours);
        wanted.addAll(reported);
        watches.values().removeIf(watch -> !wanted.contains(watch.member) && watch.end());
        for (NodeIdentity member : wanted) {
            watches.computeIfAbsent(member, Watch::new).setReported(reported.contains(member));
        }
    }

    /** Records that a neighbour has responded on its liveness connection. */
    void responded(NodeIdentity neighbour) {
        Watch watch = watches.get(neighbour);
        if (watch != null) {
            watch.wasConnected = true;
            watch.responded();
        }
    }

    void datagramReceived() {
        datagrams++;
    }

    void stop() {
        watches.values().removeIf(Watch::end);
        reports.stop();
        pauses.stop();
    }

    private long probeMillis() {
        return Math.max(1, node.silenceTimeoutMillis() / PROBES_PER_TIMEOUT);
    }

    /** Longer than a round with its jitter, or healthy members would be probed all the time. */
    private long overdueMillis() {
        return Math.max(node.silenceTimeoutMillis() / 4, node.gossipIntervalMillis()) * 6 / 5;
    }

    private final class Watch {
        final NodeIdentity member;
        boolean wasConnected;
        private boolean isReported;
        private boolean hasEnded;
        private long respondedNanos;
        private int probes;
        private long datagramsBefore;
        private TimerHandle timer;

        Watch(NodeIdentity member) {
            this.member = member;
            this.timer = timers.setTimer(1, this::step);
            // A heartbeat that was still being relayed may have revived it, and no new connection can succeed then.
            this.wasConnected = reports.isOwn(member);
            this.respondedNanos = nanoTime.getAsLong();
        }

        void setReported(boolean value) {
            if (value && !isReported && probes == 0) {
                stepAfter(1);
            }
            isReported = value;
        }

        void responded() {
            respondedNanos = nanoTime.getAsLong();
            if (probes > 0 && !hasEnded) {
                rest(overdueMillis());
            }
        }

        private void knocked(boolean isAccepted) {
            if (isAccepted && probes > 0 && !hasEnded && node.silenceMillis(member) >= overdueMillis() / 2) {
                pauses.hostAccepted(member);
            }
            responded();
        }

        private void step() {
            if (node.silenceTimeoutMillis() == 0) { // the detector mode has been changed
                watches.remove(member);
                end();
                reports.withdraw(member);
                return;
            }
            GossipAddress address = ring.livenessAddressOf(member);
            long silenceMillis = node.silenceMillis(member);
            long earlyMillis = overdueMillis() / (isReported ? 2 : 1) - silenceMillis;
            boolean isWitness = wasConnected
                    && NANOSECONDS.toMillis(nanoTime.getAsLong() - respondedNanos) - silenceMillis <= BLOCKED_MILLIS;
            if (earlyMillis > 0) {
                rest(Math.max(earlyMillis, probeMillis() / 4));
            } else if (address == null || !(isWitness || isReported) || mayBeCutOff()) {
                rest(overdueMillis());
            } else if (probes == PROBES) {
                node.unreachable(member);
            } else {
                probe(address, isWitness);
            }
        }

        /** Of two members, neither can know which one is cut off, and it makes no difference. */
        private boolean mayBeCutOff() {
            return probes == PROBES - LAST_PROBES && datagrams == datagramsBefore && ring.hasThirdMember();
        }

        // Each call at the end may change the watches, so the state is complete before it.
        private void probe(GossipAddress address, boolean isWitness) {
            if (probes <= 1) {
                datagramsBefore = datagrams;
            }
            // A report stands for the probes that preceded it.
            int before = isReported ? Math.max(probes, PROBES_BEFORE_REPORT) : probes;
            probes = before + 1;
            stepAfter(probeMillis());

            if (before == 0) {
                keepAlive.accept(member); // usually the heartbeat is merely late, and this costs least
                return;
            }
            network.knock(address, this::knocked);
            if (isWitness) {
                node.sendSyn(member.gossipAddress());
            }
            if (isWitness && before == PROBES_BEFORE_REPORT) {
                reports.add(member, 2 * node.silenceTimeoutMillis());
            }
        }

        private void rest(long millis) {
            probes = 0;
            stepAfter(millis);
            if (!pauses.follows(member)) {
                reports.withdraw(member);
            }
        }

        private void stepAfter(long millis) {
            timer.cancel();
            timer = timers.setTimer(millis, this::step);
        }

        /** {@return true, so that it can serve as the condition of a removal} */
        boolean end() {
            hasEnded = true;
            timer.cancel();
            return true;
        }
    }
}
