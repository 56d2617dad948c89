/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.engine.Step;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.DatagramWriter;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.scenario.EngineSettings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * A running cluster of {@linkplain ModelledMemberStateMatrix modelled} members that a few real engines join, in virtual time and
 * without loss.
 */
final class PartlyModelledCluster {
    static final long SECOND = 1_000_000_000;

    private static final long LATENCY_NANOS = 1_000_000;
    private static final int KEYS = 5;
    private static final int VALUE_BYTES = 20;
    private static final int PORT = 7_946;

    private record Task(long atNanos, long order, Runnable work) {}

    final ModelledMemberStateMatrix model;
    final BitSet crashed = new BitSet();
    long nowNanos;

    /** The CPU time that the engines have used. */
    long engineNanos;

    private final GossipConfig settings;
    private final List<Gossiper> engines = new ArrayList<>();
    private final Consumer<Effect> observer;
    private final LongSupplier cpuNanos;
    private final ModelDigestBucketBuilder buckets;
    private final DatagramWriter writer = new DatagramWriter(ModelledPeerExchange.DATAGRAM_BYTES);
    private final MessageCodec codec;
    private final SplittableRandom random = new SplittableRandom(1);
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::order));
    private long planned;

    /** Creates a cluster. The {@code observer} receives all effects of the engines. */
    PartlyModelledCluster(
            int members, int realEngines, int nodeIdBytes, LongSupplier cpuNanos, Consumer<Effect> observer) {
        List<NodeIdentity> identities = IntStream.range(0, members)
                .mapToObj(i -> identity(i, nodeIdBytes))
                .toList();
        this.settings = config(identities.get(0));
        this.model = new ModelledMemberStateMatrix(identities, realEngines, history(settings));
        this.buckets = new ModelDigestBucketBuilder(model);
        this.codec = new MessageCodec(settings.maxStreamBytes(), new IdentityTable());
        this.cpuNanos = cpuNanos;
        this.observer = observer;
        IntStream.range(0, model.modelled).forEach(member -> later(random.nextLong(SECOND), () -> modelRound(member)));
    }

    private static NodeIdentity identity(int number, int nodeIdBytes) {
        String name = String.format(Locale.ROOT, "%04d", number);
        GossipAddress address = GossipAddress.of(new byte[] {10, 0, (byte) (number >> 8), (byte) number}, PORT);
        return new NodeIdentity(name + "-".repeat(Math.max(0, nodeIdBytes - name.length())), 1, address);
    }

    private static GossipConfig config(NodeIdentity self) {
        return EngineSettings.DEFAULT
                .config(self)
                .protocolVersion(ProtocolChoice.V2)
                .build();
    }

    private static List<KeyMutation> history(GossipConfig settings) {
        List<KeyMutation> history = new ArrayList<>();
        BiConsumer<String, String> set =
                (key, value) -> history.add(new KeyMutation(key, value, history.size() + 1L, EntryStatus.SET));
        IntStream.rangeClosed(1, KEYS).forEach(i -> set.accept("key" + i, "x".repeat(VALUE_BYTES)));
        set.accept(ReservedKeys.CAN, settings.abilities());
        set.accept(ReservedKeys.PROTOCOL, ProtocolVersion.codes());
        set.accept("color", "red");
        return history;
    }

    private void later(long delayNanos, Runnable work) {
        tasks.add(new Task(nowNanos + delayNanos, planned++, work));
    }

    void run(long nanos) {
        long endNanos = nowNanos + nanos;
        while (tasks.element().atNanos <= endNanos) {
            Task task = tasks.remove();
            nowNanos = task.atNanos;
            task.work.run();
        }
        nowNanos = endNanos;
    }

    // The engines

    /** Starts all engines at once, with the first modelled member as their seed node. */
    void startEngines() {
        for (int member = model.modelled; member < model.identities.size(); member++) {
            engines.add(new Gossiper(config(model.identities.get(member)), Map.of(), random.split(), nowNanos));
            for (KeyMutation entry : model.history.subList(0, model.firstVersion())) {
                write(member, entry);
            }
            handle(member, new Input.SeedNodesResolved(Set.of(settings.self().gossipAddress())));
            engineRound(member);
        }
    }

    void write(int member, KeyMutation entry) {
        Step<?> step = engine(member)
                .withState(
                        access -> ReservedKeys.isReserved(entry.key())
                                ? access.setReserved(entry.key(), Optional.of(entry.value()))
                                : access.set(entry.key(), entry.value()),
                        nowNanos);
        perform(member, step.effects());
    }

    private Gossiper engine(int member) {
        return engines.get(member - model.modelled);
    }

    private void engineRound(int member) {
        handle(member, new Input.RoundDue());
        later(engine(member).nextRoundNanos(), () -> engineRound(member));
    }

    private void handle(int member, Input input) {
        long before = cpuNanos.getAsLong();
        List<Effect> effects = engine(member).handle(input, nowNanos);
        engineNanos += cpuNanos.getAsLong() - before;
        perform(member, effects);
    }

    private void perform(int member, List<Effect> effects) {
        for (Effect effect : effects) {
            observer.accept(effect);
            if (effect instanceof Effect.Send send) {
                send(member, model.numberAt(send.target()), send.datagram());
            } else if (effect instanceof Effect.WakeLater wake) {
                later(wake.delayNanos(), () -> handle(member, new Input.Woken()));
            }
        }
    }

    private void send(int from, int to, byte[] datagram) {
        later(LATENCY_NANOS, () -> {
            if (model.isEngine(to)) {
                handle(
                        to,
                        new Input.Received(datagram, model.identities.get(from).gossipAddress()));
            } else if (!crashed.get(to)) {
                receive(to, from, ((Envelope) codec.decode(datagram)).message());
            }
        });
    }

    // The modelled members

    private void modelRound(int member) {
        if (crashed.get(member)) {
            return;
        }
        model.beat(member);
        char[] question = model.question(member);
        for (int i = 0; i < settings.fanout(); i++) {
            int peer = anyKnownTo(member);
            if (model.isEngine(peer)) {
                send(member, peer, newExchange(member, peer).question(settings.clusterId()));
            } else if (!crashed.get(peer)) {
                model.exchangeHeartbeats(member, question, peer);
                exchangeKeys(member, peer);
            }
        }
        later(SECOND, () -> modelRound(member));
    }

    private int anyKnownTo(int member) {
        int peer;
        do {
            peer = random.nextInt(model.identities.size());
        } while (peer == member || !model.knows(member, peer));
        return peer;
    }

    private void exchangeKeys(int member, int peer) {
        for (int owner = model.modelled; owner < model.identities.size(); owner++) {
            learn(member, owner, 0, model.version(peer, owner));
            learn(peer, owner, 0, model.version(member, owner));
        }
    }

    private ModelledPeerExchange newExchange(int member, int engine) {
        return new ModelledPeerExchange(model, buckets, writer, member, engine);
    }

    private void receive(int member, int engine, Message message) {
        switch (message) {
            case Message.Syn syn -> answer(member, engine, syn.digest(), true);
            case Message.SynAck synAck -> {
                answer(member, engine, synAck.digest(), false);
                take(member, synAck.delta());
            }
            case Message.Ack ack -> take(member, ack.delta());
            case Message.BadCluster _ -> {}
        }
    }

    private void answer(int member, int engine, Digest digest, boolean isSyn) {
        model.beat(member);
        byte[] answer = newExchange(member, engine).answer(digest, isSyn, random);
        if (answer != null) {
            send(member, engine, answer);
        }
    }

    private void take(int member, Delta delta) {
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            learn(
                    member,
                    model.numberAt(nodeDelta.identity().gossipAddress()),
                    nodeDelta.fromVersionExcluded(),
                    nodeDelta.maxVersion());
        }
    }

    /** Applies a delta, and pushes a new write to both neighbours and to one random member. */
    private void learn(int member, int owner, long fromVersion, long toVersion) {
        if (!model.learn(member, owner, fromVersion, toVersion)) {
            return;
        }
        int members = model.identities.size();
        for (int peer : new int[] {(member + 1) % members, Math.floorMod(member - 1, members), anyKnownTo(member)}) {
            if (!model.isEngine(peer)) {
                later(LATENCY_NANOS, () -> learn(peer, owner, model.firstVersion(), toVersion));
            } else if (peer != owner) {
                send(member, peer, newExchange(member, peer).push(owner));
            }
        }
    }
}
