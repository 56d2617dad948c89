/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks every live member whether it still runs, after this node was paused for longer than the silence timeout. The failure detector
 * discounts the pause, and the reports of others have expired, so a machine that was lost meanwhile would stay live for a whole detection timeout.
 *
 * <p>A member passes when its machine accepts a connection, or its heartbeat rises twice; the first increase may be an old one. It is
 * unreachable after as long a check as in the {@link SilenceDetector}. Probes count only once datagrams arrive, because this node's own
 * network may still be down. This works without the life line too. Confined to the node's context.
 */
public final class ResumeCheck {
    private static final int STEPS_PER_TIMEOUT = 20;
    private static final int MAX_STEPS = 2 * STEPS_PER_TIMEOUT;
    private static final int PROBES = 9;
    private static final int RISES = 2;

    /** In a large cluster, relayed heartbeats clear most members before it is their turn. */
    private static final int MAX_PROBES_PER_STEP = 16;

    private final MemberTable members;
    private final LivenessRing ring;
    private final PeerPortConnectionHandle.@Nullable Network network;
    private final TimerScheduler timers;
    private final TcpConnectionCrashDetector.Node node;
    private final ToLongFunction<NodeIdentity> heartbeats;
    private final List<Suspect> suspects = new ArrayList<>();
    private TimerHandle timer = TimerHandle.NONE;
    private @Nullable Long lastRoundNanos;
    private boolean hasReceived;

    /** Creates a check. {@code network} is null without the life line. */
    public ResumeCheck(
            MemberTable members,
            PeerPortConnectionHandle.@Nullable Network network,
            TimerScheduler timers,
            TcpConnectionCrashDetector.Node node,
            ToLongFunction<NodeIdentity> heartbeats) {
        this.members = members;
        this.ring = new LivenessRing(members);
        this.network = network;
        this.timers = timers;
        this.node = node;
        this.heartbeats = heartbeats;
    }

    /** Starts the check if this round is late. The datagrams that have queued up are read first. */
    public void roundBegan(long nowNanos) {
        long gapMillis = lastRoundNanos == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNanos - lastRoundNanos);
        lastRoundNanos = nowNanos;
        long timeoutMillis = node.silenceTimeoutMillis();
        long intervalMillis = node.gossipIntervalMillis();
        if (timeoutMillis > 0 && gapMillis > intervalMillis + Math.max(timeoutMillis, intervalMillis)) {
            stop();
            long stepMillis = Math.max(1, timeoutMillis / STEPS_PER_TIMEOUT);
            timer = timers.setTimer(stepMillis, () -> begin(stepMillis));
        }
    }

    public void datagramReceived() {
        hasReceived = true;
    }

    public void stop() {
        timer.cancel();
        suspects.clear();
    }

    private void begin(long stepMillis) {
        hasReceived = false;
        members.others(true)
                .filter(Member::isLiveOrPaused)
                .forEach(member -> suspects.add(new Suspect(member.identity())));
        step(stepMillis, MAX_STEPS);
    }

    private void step(long stepMillis, int stepsLeft) {
        suspects.forEach(Suspect::readHeartbeat);
        suspects.removeIf(suspect -> stepsLeft == 0 || suspect.isSettled());
        if (!suspects.isEmpty()) {
            timer = timers.setTimer(stepMillis, () -> step(stepMillis, stepsLeft - 1));
            suspects.stream().limit(MAX_PROBES_PER_STEP).toList().forEach(Suspect::probe);
        }
    }

    private final class Suspect {
        private final NodeIdentity member;
        private long heartbeat;
        private int rises;
        private int probes;
        private boolean hasAccepted;

        Suspect(NodeIdentity member) {
            this.member = member;
            this.heartbeat = heartbeats.applyAsLong(member);
        }

        void readHeartbeat() {
            long current = heartbeats.applyAsLong(member);
            if (current != heartbeat) {
                heartbeat = current;
                rises++;
                probes = 0;
            }
        }

        boolean isSettled() {
            return hasAccepted || rises == RISES || !ring.isLive(member);
        }

        void probe() {
            if (hasReceived && ++probes == PROBES) {
                node.unreachable(member);
                return;
            }
            node.sendSyn(member.gossipAddress());
            GossipAddress address = ring.livenessAddressOf(member);
            if (probes > 1 && network != null && address != null) {
                network.knock(address, isAccepted -> hasAccepted |= isAccepted);
            }
        }
    }
}
