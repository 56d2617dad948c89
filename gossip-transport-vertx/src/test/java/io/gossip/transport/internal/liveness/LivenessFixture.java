/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.Pause;
import io.gossip.core.state.KeyChange;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.peer.PeerIdentityFrame;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** A crash detector with fake connections, virtual time and a recording node. */
final class LivenessFixture implements PeerPortConnectionHandle.Network, TimerScheduler, Prober.Node {
    /** One connection attempt. */
    record Attempt(
            GossipAddress target,
            PeerIdentityFrame.Purpose purpose,
            PeerPortConnectionHandle.Listener listener,
            End end) {}

    /** Records what the monitor did with a connection. */
    static final class End implements PeerPortConnectionHandle {
        boolean closed;
        boolean released;
        int keepAlives;

        @Override
        public void keepAlive() {
            keepAlives++;
        }

        @Override
        public void close() {
            closed = true;
        }

        @Override
        public void release() {
            released = true;
        }
    }

    private record Due(long atMillis, Runnable task) {}

    final NodeIdentity self = member("m", 1);
    final List<Attempt> attempts = new ArrayList<>();
    final List<GossipAddress> synTargets = new ArrayList<>();
    final List<NodeIdentity> gone = new ArrayList<>();
    final List<NodeIdentity> unreachable = new ArrayList<>();
    final Map<String, String> written = new TreeMap<>();
    private final Map<Long, Due> timers = new TreeMap<>();
    boolean isUdpPortClosed = true;
    int openProbes;
    int refusalDelayMillis;
    private long lastTimer;
    private long nowMillis;
    private final MemberTable members = new MemberTable(self, id -> false, 0);
    final Prober prober = new Prober(members, this, this, () -> TimeUnit.MILLISECONDS.toNanos(nowMillis), this);
    final TcpConnectionCrashDetector monitor = new TcpConnectionCrashDetector(
            members, this, this, () -> TimeUnit.MILLISECONDS.toNanos(nowMillis), new Random(5), prober, this);

    /** Returns a member whose address is derived from its node id. */
    static NodeIdentity member(String nodeId, long generation) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:" + (1_000 + nodeId.charAt(0))));
    }

    static GossipAddress livenessAddressOf(NodeIdentity member) {
        return GossipAddress.parse("127.0.0.1:" + (member.gossipAddress().port() + 1_000));
    }

    void changed(List<ClusterEvent> events) {
        monitor.changed(members.apply(events, 0));
    }

    NodeIdentity joins(String nodeId) {
        NodeIdentity member = member(nodeId, 1);
        changed(List.of(
                new ClusterEvent.MemberJoined(member),
                key(
                        member,
                        ReservedKeys.LIFE_LINE,
                        Integer.toString(livenessAddressOf(member).port())),
                new ClusterEvent.MemberAlive(member)));
        return member;
    }

    static ClusterEvent key(NodeIdentity member, String key, String value) {
        return new ClusterEvent.KeysChanged(
                member, false, 1, 0, List.of(new KeyChange(key, value, 1, KeyChange.Kind.SET)));
    }

    Attempt last() {
        return attempts.get(attempts.size() - 1);
    }

    /** Refuses the latest connection attempt, as the operating system does for a process that has ended. */
    void failsToConnect(NodeIdentity member) {
        Attempt attempt = last();
        if (attempt.purpose() != PeerIdentityFrame.Purpose.IDENTIFY
                || !attempt.target().equals(livenessAddressOf(member))) {
            throw new AssertionError(member + " was not asked, but " + attempt);
        }
        attempt.listener().ended(PeerPortConnectionHandle.End.REFUSED);
    }

    void advance(long millis) {
        long end = nowMillis + millis;
        while (true) {
            Map.Entry<Long, Due> next = timers.entrySet().stream()
                    .filter(timer -> timer.getValue().atMillis() <= end)
                    .min(Map.Entry.comparingByValue((a, b) -> Long.compare(a.atMillis(), b.atMillis())))
                    .orElse(null);
            if (next == null) {
                nowMillis = end;
                return;
            }
            Due due = next.getValue(); // a removal may reuse the entry for another timer
            timers.remove(next.getKey());
            nowMillis = due.atMillis();
            due.task().run();
        }
    }

    @Override
    public PeerPortConnectionHandle connect(
            GossipAddress target, PeerIdentityFrame.Purpose purpose, PeerPortConnectionHandle.Listener listener) {
        End end = new End();
        attempts.add(new Attempt(target, purpose, listener, end));
        return end;
    }

    @Override
    public void knock(GossipAddress target, Consumer<Boolean> notSilent) {
        throw new AssertionError("the detection of lost machines is turned off");
    }

    @Override
    public void unreachable(NodeIdentity member) {
        unreachable.add(member);
    }

    @Override
    public long silenceMillis(NodeIdentity member) {
        return 0;
    }

    /** Lost machines and pauses are left to {@link SuspectTest}, and to whole members in virtual time. */
    @Override
    public ProbeTimes times() {
        return new ProbeTimes(1_000, 0, 0, refusalDelayMillis);
    }

    @Override
    public long heartbeat(NodeIdentity member) {
        return 0;
    }

    @Override
    public double suspicion(NodeIdentity member) {
        return 0;
    }

    @Override
    public void excuse(NodeIdentity member, long silenceMillis) {
        throw new AssertionError("the detection of pauses is turned off");
    }

    @Override
    public void setPause(NodeIdentity member, Pause pause) {
        throw new AssertionError("the detection of pauses is turned off");
    }

    @Override
    public Environment.PortProbe probe(GossipAddress target) {
        openProbes++;
        return () -> {
            openProbes--;
            return isUdpPortClosed;
        };
    }

    @Override
    public int acceptWith(Function<PeerPortConnectionHandle, PeerPortConnectionHandle.Listener> acceptor) {
        return 9_000;
    }

    @Override
    public void close() {}

    @Override
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        long id = ++lastTimer;
        timers.put(id, new Due(nowMillis + delayMillis, task));
        return () -> timers.remove(id);
    }

    @Override
    public void sendSyn(GossipAddress member) {
        synTargets.add(member);
    }

    @Override
    public void gone(NodeIdentity member) {
        gone.add(member);
        changed(List.of(new ClusterEvent.MemberDead(member)));
    }

    @Override
    public void write(String key, String value) {
        written.put(key, value);
    }
}
