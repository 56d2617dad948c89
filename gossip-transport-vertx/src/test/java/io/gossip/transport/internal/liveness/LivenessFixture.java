/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.transport.internal.peer.GreetingFrame;
import io.gossip.transport.internal.peer.PeerPortConnection;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A life line whose connections, time and node are those of a test. */
final class LivenessFixture implements PeerPortConnection.Network, Timers, LivenessMonitor.Node {
    /** One attempt to connect. */
    record Attempt(GossipAddress target, GreetingFrame.Purpose purpose, PeerPortConnection.Owner owner, End end) {}

    /** What our side did with a connection. */
    static final class End implements PeerPortConnection {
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
    final List<GossipAddress> asked = new ArrayList<>();
    final List<NodeIdentity> gone = new ArrayList<>();
    final Map<String, String> written = new TreeMap<>();
    private final Map<Long, Due> timers = new TreeMap<>();
    boolean isUdpPortClosed = true;
    int openProbes;
    private long lastTimer;
    private long nowMillis;
    final LivenessMonitor line =
            new LivenessMonitor(self, this, this, () -> TimeUnit.MILLISECONDS.toNanos(nowMillis), new Random(5), this);

    /** Each node id has an address of its own. */
    static NodeIdentity member(String nodeId, long generation) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:" + (1_000 + nodeId.charAt(0))));
    }

    static GossipAddress lineOf(NodeIdentity member) {
        return GossipAddress.parse("127.0.0.1:" + (member.gossipAddress().port() + 1_000));
    }

    NodeIdentity joins(String nodeId) {
        NodeIdentity member = member(nodeId, 1);
        line.changed(List.of(
                new ClusterEvent.MemberJoined(member),
                key(
                        member,
                        ReservedKeys.LIFE_LINE,
                        Integer.toString(lineOf(member).port())),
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

    /** What the system of a dead process answers to the question that was asked last. */
    void refuses(NodeIdentity member) {
        Attempt question = last();
        if (question.purpose() != GreetingFrame.Purpose.QUESTION
                || !question.target().equals(lineOf(member))) {
            throw new AssertionError(member + " was not asked, but " + question);
        }
        question.owner().ended(PeerPortConnection.End.REFUSED);
    }

    void passes(long millis) {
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
            timers.remove(next.getKey());
            nowMillis = next.getValue().atMillis();
            next.getValue().task().run();
        }
    }

    @Override
    public PeerPortConnection connect(
            GossipAddress target, GreetingFrame.Purpose purpose, PeerPortConnection.Owner owner) {
        End end = new End();
        attempts.add(new Attempt(target, purpose, owner, end));
        return end;
    }

    @Override
    public PeerPortConnection.PortProbe probe(GossipAddress target) {
        openProbes++;
        return () -> {
            openProbes--;
            return isUdpPortClosed;
        };
    }

    @Override
    public int acceptWith(Function<PeerPortConnection, PeerPortConnection.Owner> acceptor) {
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
    public void ask(GossipAddress member) {
        asked.add(member);
    }

    @Override
    public void gone(NodeIdentity member) {
        gone.add(member);
        line.changed(List.of(new ClusterEvent.MemberDead(member)));
    }

    @Override
    public void write(String key, String value) {
        written.put(key, value);
    }
}
