/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.peer.PeerIdentityFrame;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies whether the process of a suspected member has ended. Either of two findings proves it:
 *
 * <ul>
 * <li>Its peer port refuses a connection, and it does not respond to a SYN. Neither suffices alone, because a firewall
 * also refuses connections.
 * <li>Another member with the same gossip address responds there: a successor.
 * </ul>
 *
 * <p>A refused connection may also come from a proxy that has exited while the member is merely paused. So the first
 * witness accepts a short silence only if the member's UDP port is closed too, and none while the member's own liveness
 * connection to this node is still in use.
 *
 * <p>A timeout proves nothing, because that is also how a frozen process or a network partition appears.
 * Confined to the node's context.
 */
final class CrashVerifier {
    /** The maximum number of concurrent checks, because a faulty member can report many suspects. */
    private static final int MAX_CHECKS = 1_000;

    /** A slower attempt ends the check without a verdict. */
    private static final long CONNECT_MILLIS = 1_000;
    /** The shortest wait after a refusal, which slowness cannot cause. It grows with the measured round trip. */
    private static final long RESPONSE_MILLIS = 50;

    /** The additional wait if the UDP port is not known to be closed. The result still comes within a second. */
    private static final long PAUSE_MILLIS = 600;

    /** The wait for a response grows with the round-trip time that the refused connection showed. */
    private static final long ROUND_TRIPS = 3;

    /** Connecting is retried, because an exiting process may close its connections before its port. */
    private static final int MAX_TRIES = 6;

    private static final long FIRST_RETRY_MILLIS = 10;

    /**
     * Receives a confirmed crash. {@code witnessed} is true if this node noticed it itself, rather than from another
     * member's report.
     */
    interface CrashListener {
        void gone(NodeIdentity member, boolean witnessed);
    }

    private final PeerPortConnectionHandle.Network network;
    private final TimerScheduler timers;
    private final LongSupplier nanoTime;
    private final LivenessRing ring;
    private final Consumer<GossipAddress> synSender;
    private final Predicate<NodeIdentity> isConnected;
    private final CrashListener listener;
    private final Map<NodeIdentity, Check> open = new HashMap<>();

    /**
     * Creates a verifier. {@code synSender} sends a SYN to an address. {@code isConnected} returns whether a member's
     * liveness connection to this node is open and in use.
     */
    CrashVerifier(
            PeerPortConnectionHandle.Network network,
            TimerScheduler timers,
            LongSupplier nanoTime,
            LivenessRing ring,
            Consumer<GossipAddress> synSender,
            Predicate<NodeIdentity> isConnected,
            CrashListener listener) {
        this.network = network;
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.ring = ring;
        this.synSender = synSender;
        this.isConnected = isConnected;
        this.listener = listener;
    }

    /** Starts a check, unless the member has no liveness port. For {@code witnessed}, see {@link CrashListener}. */
    void begin(NodeIdentity member, boolean witnessed) {
        Check known = open.get(member);
        if (known != null) {
            known.witnessed |= witnessed;
            known.isOutdated |= witnessed;
        } else if (open.size() < MAX_CHECKS) {
            Check check = new Check(member, witnessed);
            open.put(member, check);
            check.connect();
        }
    }

    /** Records that a datagram has arrived from an address. */
    void datagramReceived(GossipAddress source) {
        if (!open.isEmpty()) {
            open.values().stream()
                    .filter(check -> check.member.gossipAddress().equals(source))
                    .forEach(check -> check.datagramReceived = true);
        }
    }

    void stop() {
        List.copyOf(open.values()).forEach(Check::end);
    }

    private final class Check implements PeerPortConnectionHandle.Listener {
        final NodeIdentity member;
        boolean witnessed;
        /** Whether another reason for suspicion has appeared since the last connection attempt. */
        boolean isOutdated;

        boolean datagramReceived;
        private boolean nextDatagramCounts;
        private int tries;
        private long connectNanos;
        private @Nullable PeerPortConnectionHandle connection;
        private Environment.@Nullable PortProbe probe;
        private TimerHandle timer = TimerHandle.NONE;

        Check(NodeIdentity member, boolean witnessed) {
            this.member = member;
            this.witnessed = witnessed;
        }

        void connect() {
            GossipAddress address = ring.livenessAddressOf(member);
            if (address == null) {
                end();
                return;
            }
            isOutdated = false;
            tries++;
            connectNanos = nanoTime.getAsLong();
            connection = network.connect(address, PeerIdentityFrame.Purpose.IDENTIFY, this);
            timer = timers.setTimer(CONNECT_MILLIS + network.refusalDelayMillis(), this::end);
        }

        @Override
        public void identified(NodeIdentity other) {
            boolean isSuccessor = !other.equals(member) && other.gossipAddress().equals(member.gossipAddress());
            if (isSuccessor) {
                gone();
            } else if (isOutdated) {
                retry();
            } else {
                end();
            }
        }

        @Override
        public void ended(PeerPortConnectionHandle.End how) {
            connection = null;
            timer.cancel();
            switch (how) {
                case REFUSED -> {
                    long refusedMillis = roundTripMillis();
                    if (witnessed) { // otherwise the first witness has already waited
                        probe = network.probe(member.gossipAddress());
                    }
                    awaitResponse(Math.max(RESPONSE_MILLIS, ROUND_TRIPS * refusedMillis));
                }
                case CLOSED -> retry();
                case FAILED, RELEASED -> end();
            }
        }

        /** Leaves out the time for which the operating system has held the refusal back, if it has. */
        private long roundTripMillis() {
            long millis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - connectNanos);
            return millis < network.refusalDelayMillis() ? millis : millis - network.refusalDelayMillis();
        }

        private void retry() {
            release();
            if (tries < MAX_TRIES) {
                timer = timers.setTimer(FIRST_RETRY_MILLIS << tries, this::connect);
            } else {
                end();
            }
        }

        private void awaitResponse(long responseMillis) {
            datagramReceived = false;
            synSender.accept(member.gossipAddress());
            timer = timers.setTimer(responseMillis, () -> evaluate(responseMillis));
        }

        private void evaluate(long responseMillis) {
            if (ring.hasSuccessor(member)) {
                gone();
            } else if (!datagramReceived) {
                evaluateSilence();
            } else if (!nextDatagramCounts) {
                nextDatagramCounts = true; // its last datagram may still have been in flight
                awaitResponse(responseMillis);
            } else {
                end();
            }
        }

        private void evaluateSilence() {
            if (!finishProbe()) {
                nextDatagramCounts = true; // a datagram that arrives from now on is a real response
                awaitResponse(PAUSE_MILLIS);
            } else if (isConnected.test(member)) {
                end(); // if that connection closes too, it starts a new check
            } else {
                gone();
            }
        }

        /** Returns false if a probe was running and has not found the port closed. */
        private boolean finishProbe() {
            Environment.PortProbe running = probe;
            probe = null;
            return running == null || running.finish();
        }

        private void gone() {
            end();
            if (ring.isLive(member)) { // it may have left gracefully meanwhile
                listener.gone(member, witnessed);
            }
        }

        void end() {
            release();
            finishProbe();
            open.remove(member);
        }

        private void release() {
            timer.cancel();
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }
    }
}
