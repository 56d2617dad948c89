/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Pause;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Decides which members are {@linkplain Pause paused}: their machine has accepted a connection, but their heartbeat stands still although
 * they were asked for it. The engine keeps such a member live until the pause timeout.
 *
 * <p>One accepted connection counts for the whole pause. A paused process does not empty its accept queue, and would look lost if all members kept
 * filling it. Only its neighbours go on checking, and report a crash or a lost machine as at any other time.
 *
 * <p>The evidence usually comes from the {@link SilenceDetector}. But the neighbours may be paused too, or have no pause timeout, so each round
 * also tries the members that are halfway to phi's threshold. Confined to the node's context.
 */
final class PauseTracker {
    private static final long POLL_MILLIS = 50;

    /** A running member has this many polls to respond. Every second one sends a SYN. */
    private static final int POLLS_TO_RESPOND = 6;

    private static final int MAX_KNOCKS_PER_ROUND = 32;

    private final PeerPortConnectionHandle.Network network;
    private final TimerScheduler timers;
    private final LivenessRing ring;
    private final TcpConnectionCrashDetector.Node node;
    private final Consumer<NodeIdentity> onPaused;
    private final Map<NodeIdentity, TimerHandle> followed = new LinkedHashMap<>();
    private boolean isStopped;

    PauseTracker(
            PeerPortConnectionHandle.Network network,
            TimerScheduler timers,
            LivenessRing ring,
            TcpConnectionCrashDetector.Node node,
            Consumer<NodeIdentity> onPaused) {
        this.network = network;
        this.timers = timers;
        this.ring = ring;
        this.node = node;
        this.onPaused = onPaused;
    }

    private boolean isEnabled() {
        return !isStopped && node.silenceTimeoutMillis() > 0 && node.pauseTimeoutMillis() > 0;
    }

    boolean follows(NodeIdentity member) {
        return followed.containsKey(member);
    }

    void roundEnded() {
        if (isEnabled()) {
            ring.others()
                    .filter(member -> isSuspect(member) && !follows(member))
                    .limit(MAX_KNOCKS_PER_ROUND)
                    .forEach(this::knock);
        }
    }

    private boolean isSuspect(NodeIdentity member) {
        return node.suspicion(member) > 0.5;
    }

    private void knock(NodeIdentity member) {
        GossipAddress address = ring.livenessAddressOf(member);
        if (address != null) {
            network.knock(address, isAccepted -> {
                if (isAccepted && isSuspect(member)) {
                    hostAccepted(member);
                }
            });
        }
    }

    /** Records that the machine of a silent member has accepted a connection. */
    void hostAccepted(NodeIdentity member) {
        if (isEnabled() && !follows(member)) {
            node.excuse(member, node.pauseTimeoutMillis());
            poll(member, 0, POLLS_TO_RESPOND);
        }
    }

    private void poll(NodeIdentity member, long earlierMillis, int pollsLeft) {
        long silenceMillis = node.silenceMillis(member);
        if (silenceMillis < earlierMillis || !ring.isLive(member) || !isEnabled()) {
            followed.remove(member);
            node.excuse(member, 0);
            node.setPause(member, Pause.NONE);
            return;
        }
        followed.put(
                member, timers.setTimer(POLL_MILLIS, () -> poll(member, silenceMillis, Math.max(-1, pollsLeft - 1))));
        if (pollsLeft == 0) {
            onPaused.accept(member);
        }
        if (pollsLeft <= 0) {
            node.setPause(member, node.suspicion(member) > 1 ? Pause.LONG : Pause.SHORT);
        } else if (pollsLeft % 2 == 0) {
            node.sendSyn(member.gossipAddress());
        }
    }

    void stop() {
        isStopped = true;
        followed.values().forEach(TimerHandle::cancel);
        followed.clear();
    }
}
