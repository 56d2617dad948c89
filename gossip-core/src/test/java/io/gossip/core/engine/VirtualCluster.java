/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs several engines on one thread in virtual time, with real datagrams, a latency of 1 ms, and faults chosen by
 * predicates.
 */
final class VirtualCluster {
    static final Duration INTERVAL = Duration.ofMillis(100);

    private record Due(long atNanos, long order, Runnable what) {}

    /** One member: its engine, its address, and everything it reported. */
    final class Node {
        final Gossiper engine;
        final GossipAddress address;
        final List<ClusterEvent> events = new ArrayList<>();
        final List<Effect> effects = new ArrayList<>();
        boolean running = true;

        private Node(Gossiper engine, GossipAddress address) {
            this.engine = engine;
            this.address = address;
        }

        NodeIdentity identity() {
            return engine.config().self();
        }

        <T> T with(Function<ClusterAccess, T> function) {
            Step<T> step = engine.withState(function, nowNanos);
            perform(step.effects());
            if (step.failure() != null) {
                throw step.failure();
            }
            return Objects.requireNonNull(step.value());
        }

        void handle(Input input) {
            perform(engine.handle(input, nowNanos));
        }

        void perform(List<Effect> due) {
            VirtualCluster.this.perform(this, due);
        }

        void reconfigure(UnaryOperator<GossipConfig.Builder> change) {
            handle(new Input.Reconfigured(
                    change.apply(engine.config().toBuilder()).build()));
        }

        List<Effect.Send> sent() {
            return effects.stream()
                    .filter(Effect.Send.class::isInstance)
                    .map(Effect.Send.class::cast)
                    .toList();
        }

        ClusterSnapshot snapshot() {
            return with(ClusterAccess::snapshot);
        }

        List<String> live() {
            return with(ClusterAccess::liveNodes).stream()
                    .map(NodeIdentity::nodeId)
                    .toList();
        }

        @Nullable
        String valueOf(Node owner, String key) {
            return with(a -> a.getVersioned(owner.identity(), key))
                    .filter(v -> !v.isDeleted())
                    .map(v -> v.value())
                    .orElse(null);
        }

        void stop() {
            running = false;
        }
    }

    /** A scripted peer that sends arbitrary messages and records what it receives. */
    final class ScriptedPeer {
        final GossipAddress address;
        final List<byte[]> inbox = new ArrayList<>();
        private final MessageCodec codec = new MessageCodec(1 << 24, new IdentityTable());

        private ScriptedPeer(GossipAddress address) {
            this.address = address;
        }

        NodeIdentity identity(String id, long generation) {
            return new NodeIdentity(id, generation, address);
        }

        void syn(Node to, NodeDigest... digest) {
            send(to, new Message.Syn(Digest.of(List.of(digest)), "test"));
        }

        void ack(Node to, NodeDelta... deltas) {
            send(to, new Message.Ack(new Delta(List.of(deltas))));
        }

        void send(Node to, Message message) {
            raw(to, codec.encode(new Envelope(ProtocolVersion.V0, message)));
        }

        /** Sends a message without letting time pass. */
        void post(Node to, Message message) {
            deliver(address, to.address, codec.encode(new Envelope(ProtocolVersion.V0, message)));
        }

        void raw(Node to, byte[] datagram) {
            deliver(address, to.address, datagram);
            run(Duration.ofMillis(2));
        }

        /** Returns the last received message of a type. */
        <T extends Message> T last(Class<T> type) {
            for (int i = inbox.size() - 1; i >= 0; i--) {
                if (codec.decode(inbox.get(i)) instanceof Envelope envelope && type.isInstance(envelope.message())) {
                    return type.cast(envelope.message());
                }
            }
            throw new AssertionError("no " + type.getSimpleName() + " among " + inbox.size() + " datagrams");
        }
    }

    ScriptedPeer scriptedPeer(int port) {
        return scriptedPeers.computeIfAbsent(address(port), ScriptedPeer::new);
    }

    /** Returns a scripted peer that has sent direct heartbeats until the node considers it live. */
    ScriptedPeer liveScriptedPeer(Node node, int port, String id) {
        ScriptedPeer peer = scriptedPeer(port);
        for (int heartbeat = 1; heartbeat <= 3; heartbeat++) {
            peer.syn(node, entry(peer.identity(id, 1), heartbeat));
        }
        run(INTERVAL);
        if (!node.live().contains(id)) {
            throw new AssertionError(id + " is not live at " + node.identity());
        }
        return peer;
    }

    static NodeDigest entry(NodeIdentity identity, long heartbeat) {
        return new NodeDigest(identity, heartbeat, 0, 0);
    }

    private final Map<GossipAddress, ScriptedPeer> scriptedPeers = new LinkedHashMap<>();
    private final PriorityQueue<Due> agenda = new PriorityQueue<>(
            (a, b) -> a.atNanos != b.atNanos ? Long.compare(a.atNanos, b.atNanos) : Long.compare(a.order, b.order));
    private final Map<GossipAddress, Node> nodes = new LinkedHashMap<>();
    private final RandomGenerator random;
    private BiPredicate<GossipAddress, GossipAddress> passes = (from, to) -> true;
    private long order;
    /** The addresses that support only V0, and drop other datagrams. */
    final Set<GossipAddress> readOnlyV0 = new java.util.HashSet<>();

    /** The identity keys of members that start from now on, by port. */
    final Map<Integer, KeyPair> identityKeys = new HashMap<>();

    /** Further addresses at which nodes receive, with their own addresses. Responses come from the latter. */
    final Map<GossipAddress, GossipAddress> aliases = new HashMap<>();

    /** The source address of a datagram, given its sender and its target. */
    BinaryOperator<GossipAddress> sourceAddress = (from, to) -> from;

    /** The latency for a datagram of a given length. */
    IntToLongFunction latencyNanos = bytes -> 1_000_000;

    /** Decides by its length whether a datagram arrives. */
    IntPredicate carries = bytes -> true;

    long nowNanos = 1_000_000_000L;

    VirtualCluster(long randomSeed) {
        this.random = new Random(randomSeed);
    }

    static GossipAddress address(int port) {
        return GossipAddress.parse("127.0.0.1:" + port);
    }

    Node start(String id, int port, Integer... seedPorts) {
        return start(id, 1, port, Map.of(), b -> b, seedPorts);
    }

    Node start(
            String id,
            long generation,
            int port,
            Map<String, String> keys,
            UnaryOperator<GossipConfig.Builder> settings,
            Integer... seedPorts) {
        GossipConfig.Builder builder = GossipConfig.builder(new NodeIdentity(id, generation, address(port)), "test")
                .gossipInterval(INTERVAL)
                .detector(new DetectorSettings(8.0, 1000, Duration.ofSeconds(10), INTERVAL));
        Gossiper engine = new Gossiper(
                settings.apply(builder).build(), identityKeys.get(port), keys, new Random(random.nextLong()), nowNanos);
        Node node = new Node(engine, address(port));
        nodes.put(node.address, node);
        Set<GossipAddress> seeds = new java.util.HashSet<>();
        for (int seedPort : seedPorts) {
            seeds.add(address(seedPort));
        }
        node.handle(new Input.SeedNodesResolved(seeds));
        node.handle(new Input.LiveNodesWatched());
        scheduleRound(node, 0);
        return node;
    }

    private void scheduleRound(Node node, long inNanos) {
        later(inNanos, () -> {
            if (node.running) {
                node.handle(new Input.RoundDue());
                scheduleRound(node, node.engine.nextRoundNanos());
            }
        });
    }

    void later(long inNanos, Runnable what) {
        agenda.add(new Due(nowNanos + inNanos, order++, what));
    }

    private void perform(Node node, List<Effect> effects) {
        for (Effect effect : effects) {
            node.effects.add(effect);
            if (effect instanceof Effect.Send send) {
                deliver(node.address, send.target(), send.datagram());
            } else if (effect instanceof Effect.WakeLater push) {
                later(push.delayNanos(), () -> {
                    if (node.running) {
                        node.handle(new Input.Woken());
                    }
                });
            } else if (effect instanceof Effect.Changed changed) {
                node.events.add(changed.event());
            }
        }
    }

    /** Puts a datagram on the wire. */
    void deliver(GossipAddress from, GossipAddress to, byte[] datagram) {
        boolean unreadable = readOnlyV0.contains(to) && datagram.length > 2 && datagram[2] != ProtocolVersion.V0.code();
        if (passes.test(from, to) && !unreadable && carries.test(datagram.length)) {
            later(latencyNanos.applyAsLong(datagram.length), () -> {
                Node receiver = nodes.get(aliases.getOrDefault(to, to));
                ScriptedPeer scriptedPeer = scriptedPeers.get(to);
                if (receiver != null && receiver.running) {
                    receiver.handle(new Input.Received(datagram, sourceAddress.apply(from, to)));
                } else if (scriptedPeer != null) {
                    scriptedPeer.inbox.add(datagram);
                }
            });
        }
    }

    /** Sets the links on which datagrams arrive from now on. */
    void links(BiPredicate<GossipAddress, GossipAddress> passing) {
        passes = passing;
    }

    void lose(double share) {
        passes = (from, to) -> random.nextDouble() >= share;
    }

    void run(Duration duration) {
        long end = nowNanos + duration.toNanos();
        while (!agenda.isEmpty() && agenda.peek().atNanos <= end) {
            Due due = agenda.poll();
            nowNanos = due.atNanos;
            due.what.run();
        }
        nowNanos = end;
    }

    /** Runs until a condition holds, which is checked every 10 ms. Fails after {@code limit}. */
    Duration runUntil(BooleanSupplier condition, Duration limit) {
        return runUntil(condition, limit, Duration.ofMillis(10));
    }

    Duration runUntil(BooleanSupplier condition, Duration limit, Duration step) {
        long start = nowNanos;
        while (!condition.getAsBoolean()) {
            if (nowNanos - start > limit.toNanos()) {
                throw new AssertionError("condition not met within " + limit);
            }
            run(step);
        }
        return Duration.ofNanos(nowNanos - start);
    }
}
