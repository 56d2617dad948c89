/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.peer.GreetingFrame;
import io.gossip.transport.internal.peer.PeerPortConnection;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.Timers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the process of a member is gone. Two things prove it:
 *
 * <ul>
 *   <li>its port refuses a connection, and it does not answer a SYN either. A firewall refuses as well, so silence alone
 *       does not count, nor refusal alone;
 *   <li>another member answers there that has the same gossip address: a successor.
 * </ul>
 *
 * <p>A refusal may also come from a proxy that has exited, while the member merely pauses. So the first witness accepts a
 * short silence only if the member's UDP port is closed too, and none while the member's own line to us is still in use.
 *
 * <p>All else leaves the verdict to phi: a time-out above all, which is what a frozen process and a cut cable look like.
 * Confined.
 */
final class CrashVerifier {
    /** Most at one time: a member that lies can name many. */
    private static final int MOST = 1_000;

    private static final long CONNECT_MILLIS = 1_000;
    private static final long ANSWER_MILLIS = 50;

    /** The additional wait if the UDP port is not known to be closed. The verdict still comes within a second. */
    private static final long PAUSE_MILLIS = 600;

    /** The refusal came from as far away as the answer has to. */
    private static final long ROUND_TRIPS = 3;

    /** A process that ends may close its lines before its port. */
    private static final int MOST_TRIES = 6;

    private static final long FIRST_RETRY_MILLIS = 10;

    /** Who is told of a death; {@code witnessed} if we noticed it ourselves, not because others told us. */
    interface Verdict {
        void gone(NodeIdentity member, boolean witnessed);
    }

    private final PeerPortConnection.Network network;
    private final Timers timers;
    private final LongSupplier nanoTime;
    private final LivenessRing roster;
    private final Consumer<GossipAddress> asker;
    private final Predicate<NodeIdentity> isConnected;
    private final Verdict verdict;
    private final Map<NodeIdentity, Inquiry> open = new HashMap<>();

    /** {@code asker} sends a SYN to an address. {@code isConnected} tells whether the line of a member to us is open and in use. */
    CrashVerifier(
            PeerPortConnection.Network network,
            Timers timers,
            LongSupplier nanoTime,
            LivenessRing roster,
            Consumer<GossipAddress> asker,
            Predicate<NodeIdentity> isConnected,
            Verdict verdict) {
        this.network = network;
        this.timers = timers;
        this.nanoTime = nanoTime;
        this.roster = roster;
        this.asker = asker;
        this.isConnected = isConnected;
        this.verdict = verdict;
    }

    /** Begins one, unless the member has no line. {@code witnessed}: see {@link Verdict}. */
    void begin(NodeIdentity member, boolean witnessed) {
        Inquiry known = open.get(member);
        if (known != null) {
            known.witnessed |= witnessed;
            known.isOutdated |= witnessed;
        } else if (open.size() < MOST) {
            Inquiry inquiry = new Inquiry(member, witnessed);
            open.put(member, inquiry);
            inquiry.connect();
        }
    }

    /** A datagram came from an address. */
    void heard(GossipAddress source) {
        if (!open.isEmpty()) {
            open.values().stream()
                    .filter(inquiry -> inquiry.member.gossipAddress().equals(source))
                    .forEach(inquiry -> inquiry.heard = true);
        }
    }

    void stop() {
        List.copyOf(open.values()).forEach(Inquiry::end);
    }

    private final class Inquiry implements PeerPortConnection.Owner {
        final NodeIdentity member;
        boolean witnessed;
        /** Whether there was another cause since it began. */
        boolean isOutdated;

        boolean heard;
        private boolean heardBefore;
        private int tries;
        private long connectNanos;
        private @Nullable PeerPortConnection connection;
        private PeerPortConnection.@Nullable PortProbe probe;
        private TimerHandle timer = TimerHandle.NONE;

        Inquiry(NodeIdentity member, boolean witnessed) {
            this.member = member;
            this.witnessed = witnessed;
        }

        void connect() {
            GossipAddress line = roster.lineOf(member);
            if (line == null) {
                end();
                return;
            }
            isOutdated = false;
            tries++;
            connectNanos = nanoTime.getAsLong();
            connection = network.connect(line, GreetingFrame.Purpose.QUESTION, this);
            timer = timers.setTimer(CONNECT_MILLIS, this::end);
        }

        @Override
        public void greeted(NodeIdentity other) {
            boolean isSuccessor = !other.equals(member) && other.gossipAddress().equals(member.gossipAddress());
            if (isSuccessor) {
                gone();
            } else if (isOutdated) {
                again();
            } else {
                end();
            }
        }

        @Override
        public void ended(PeerPortConnection.End how) {
            connection = null;
            timer.cancel();
            switch (how) {
                case REFUSED -> {
                    long refusedMillis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - connectNanos);
                    if (witnessed) { // otherwise the witness has waited already
                        probe = network.probe(member.gossipAddress());
                    }
                    listen(Math.max(ANSWER_MILLIS, ROUND_TRIPS * refusedMillis));
                }
                case CLOSED -> again();
                case FAILED, RELEASED -> end();
            }
        }

        private void again() {
            release();
            if (tries < MOST_TRIES) {
                timer = timers.setTimer(FIRST_RETRY_MILLIS << tries, this::connect);
            } else {
                end();
            }
        }

        private void listen(long answerMillis) {
            heard = false;
            asker.accept(member.gossipAddress());
            timer = timers.setTimer(answerMillis, () -> judge(answerMillis));
        }

        private void judge(long answerMillis) {
            if (roster.hasSuccessor(member)) {
                gone();
            } else if (!heard) {
                judgeSilence();
            } else if (!heardBefore) {
                heardBefore = true; // its last datagram may have been on its way
                listen(answerMillis);
            } else {
                end();
            }
        }

        private void judgeSilence() {
            if (!finishProbe()) {
                heardBefore = true; // nothing that arrives from now on was merely on its way
                listen(PAUSE_MILLIS);
            } else if (isConnected.test(member)) {
                end(); // if that line closes too, it starts a new inquiry
            } else {
                gone();
            }
        }

        /** Returns false if a probe was running and has not found the port closed. */
        private boolean finishProbe() {
            PeerPortConnection.PortProbe running = probe;
            probe = null;
            return running == null || running.finish();
        }

        private void gone() {
            end();
            if (roster.isLive(member)) { // it may have said goodbye meanwhile
                verdict.gone(member, witnessed);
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
