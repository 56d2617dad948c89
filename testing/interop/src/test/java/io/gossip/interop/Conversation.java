/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.ProtocolVersion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A random exchange between four simulated members and the twins. It contains handshake messages in any order, with
 * versions close to those that the twins hold, so that every case of applying a delta occurs. It also contains local
 * writes, gossip rounds, and idle periods in which tombstones are collected and members die.
 */
final class Conversation {
    static final Duration INTERVAL = Duration.ofMillis(100);

    // With these values phi never equals the threshold, where rounding would decide the outcome.
    private static final double PHI_THRESHOLD = 7.97;
    private static final Duration INITIAL_INTERVAL = Duration.ofMillis(307);

    private static final int STEPS = 60;
    private static final int SHOWN_STEPS = 8;
    private static final int SPEAKERS = 4;
    private static final int KEYS = 6;

    // The two implementations collect their own tombstones at different times. Tombstones therefore expire only during
    // idle periods, which are long enough for both to collect all of them.
    private static final int GRACE_ROUNDS = 20;
    private static final int ROUNDS_BETWEEN_IDLES = GRACE_ROUNDS - 2;
    private static final int IDLE_ROUNDS = 3 * GRACE_ROUNDS;
    private static final int DEAD_NODE_GRACE_ROUNDS = 4 * GRACE_ROUNDS;
    private static final int ROUNDS_PER_BEAT = 5;

    private final Random random;
    private final ProtocolVersion version;
    private final TwinMembers twins;
    private final TwinComparison comparison;
    private final List<NodeIdentity> speakers = new ArrayList<>();
    private final Map<NodeIdentity, Integer> heartbeats = new HashMap<>();
    private final Deque<String> lastSteps = new ArrayDeque<>();
    private final Set<NodeIdentity> named =
            new HashSet<>(); // members that the seed node has named since they were listed
    private ObservedCluster known;
    private int roundsSinceIdle;

    Conversation(long randomSeed, ProtocolVersion version, InteropCluster cluster) {
        this.random = new Random(randomSeed);
        this.version = version;
        for (int i = 0; i < SPEAKERS; i++) {
            NodeIdentity speaker = new NodeIdentity("speaker" + i, 1 + i % 2, address(7_001 + i));
            speakers.add(speaker);
            heartbeats.put(speaker, 1);
        }
        this.twins = new TwinMembers(
                cluster.virtualRust(options()), VirtualJava.start(options(), new Random(random.nextLong())));
        this.comparison = new TwinComparison(twins.identity());
        this.known = twins.java().view();
        twins.advance(Duration.ZERO, 1);
    }

    private static GossipAddress address(int port) {
        return GossipAddress.parse("127.0.0.1:" + port);
    }

    private PeerOptions options() {
        return new PeerOptions("subject", NetworkVariant.V0_IPV4)
                .port(7_000)
                .protocol(version)
                .interval(INTERVAL)
                .initialInterval(INITIAL_INTERVAL)
                .phiThreshold(PHI_THRESHOLD)
                .tombstoneGrace(INTERVAL.multipliedBy(GRACE_ROUNDS))
                .deadNodeGrace(INTERVAL.multipliedBy(DEAD_NODE_GRACE_ROUNDS))
                .replyLimitBytes(0)
                .keyValue("initial", "1")
                .seedNode(speakers.get(0).gossipAddress());
    }

    /** Runs the conversation and compares the twins after each step. Returns the comparison. */
    TwinComparison run() {
        for (int step = 0; step < STEPS; step++) {
            try {
                if (!named.containsAll(speakers)
                        || !named.containsAll(known.members().keySet())) {
                    introduce();
                }
                step();
                known = twins.java().view();
                named.retainAll(known.members().keySet());
                comparison.views(twins.rust().view(), known);
            } catch (AssertionError difference) {
                throw new AssertionError(
                        "step " + step + ": " + difference.getMessage() + "\nlast steps:\n"
                                + String.join("\n", lastSteps),
                        difference);
            }
        }
        return comparison;
    }

    private void step() {
        if (roundsSinceIdle >= ROUNDS_BETWEEN_IDLES) {
            idle();
            return;
        }
        NodeIdentity speaker = pick(speakers);
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> send(speaker, new Message.Syn(digest(speaker), "interop"));
            case 4, 5, 6, 7 -> send(speaker, new Message.SynAck(digest(speaker), delta(speaker)));
            case 8, 9, 10 -> send(speaker, new Message.Ack(delta(speaker)));
            case 11, 12, 13 -> write();
            case 14 -> rounds();
            default -> rarely(speaker);
        }
    }

    // A member that no seed node or live member has named is not propagated until it is live. See DeviationsTest.
    private void introduce() {
        NodeIdentity seedNode = speakers.get(0);
        List<NodeDigest> all = speakers.stream()
                .map(member ->
                        new NodeDigest(member, member.equals(seedNode) ? beat(member) : relayedHeartbeat(member), 0, 0))
                .toList();
        send(seedNode, new Message.Syn(Digest.of(all), "interop"));
        named.addAll(twins.java().view().members().keySet());
    }

    private void rarely(NodeIdentity speaker) {
        switch (random.nextInt(4)) {
            case 0 -> send(speaker, new Message.Syn(digest(speaker), "another cluster"));
            case 1 -> send(speaker, new Message.BadCluster());
            default -> idle();
        }
    }

    private void send(NodeIdentity speaker, Message message) {
        note(speaker.nodeId() + " says " + message);
        ProtocolVersion spoken =
                random.nextInt(4) > 0 ? version : pick(List.of(ProtocolVersion.V0, ProtocolVersion.V1));
        GossipPacket packet =
                GossipPacket.of(speaker.gossipAddress(), twins.identity().gossipAddress(), spoken, message);
        if (message instanceof Message.SynAck synAck) {
            expectDeviations(synAck.delta());
        } else if (message instanceof Message.Ack ack) {
            expectDeviations(ack.delta());
        }
        TwinMembers.Answers answers = twins.receive(packet);
        comparison.responses(
                message, answers.rust(), answers.java(), twins.java().view());
    }

    private void expectDeviations(Delta delta) {
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            ObservedCluster.NodeState state = known.members()
                    .getOrDefault(nodeDelta.identity(), new ObservedCluster.NodeState(0, 0, 0, Map.of()));
            boolean wouldReset = nodeDelta.fromVersionExcluded() == 0
                    && nodeDelta.lastGcVersion() > state.lastGcVersion()
                    && nodeDelta.lastGcVersion() > state.maxVersion();
            boolean isBehind = state.lastGcVersion() > state.maxVersion()
                    && state.lastGcVersion() > nodeDelta.lastGcVersion()
                    && state.lastGcVersion() > nodeDelta.maxVersion();
            if (wouldReset) {
                comparison.expect(
                        nodeDelta.isBare() ? Deviation.BARE_NODE_OPERATION : Deviation.HEARTBEAT_SURVIVES_RESET,
                        nodeDelta.identity());
            } else if (isBehind
                    && nodeDelta.fromVersionExcluded() <= state.maxVersion()
                    && nodeDelta.maxVersion() > state.maxVersion()) {
                comparison.expect(Deviation.MISSED_DELETIONS, nodeDelta.identity());
            }
        }
    }

    private Digest digest(NodeIdentity speaker) {
        List<NodeDigest> entries = new ArrayList<>();
        for (NodeIdentity member : speakers) {
            if (member.equals(speaker)) {
                entries.add(entry(member, beat(member)));
            } else if (isTrustedAbout(speaker, member) && random.nextBoolean()) {
                entries.add(entry(member, relayedHeartbeat(member)));
            }
        }
        if (random.nextBoolean()) {
            ObservedCluster.NodeState own = known.of(twins.identity());
            entries.add(new NodeDigest(
                    twins.identity(),
                    1,
                    Math.min(near(own.lastGcVersion(), own), own.lastGcVersion()),
                    Math.min(near(own.maxVersion(), own), own.maxVersion())));
        }
        return Digest.of(entries);
    }

    // Any other speaker is an unverified sender, which is trusted only about itself. See DeviationsTest.
    private boolean isTrustedAbout(NodeIdentity speaker, NodeIdentity member) {
        return speaker.equals(member)
                || speaker.equals(speakers.get(0))
                || known.live().contains(speaker);
    }

    /** Returns a relayed heartbeat that is stale, current or new. */
    private long relayedHeartbeat(NodeIdentity member) {
        int latest = heartbeats.getOrDefault(member, 1);
        int heartbeat = latest + random.nextInt(4) - 2;
        if (heartbeat > latest) {
            heartbeats.put(member, heartbeat);
        }
        return Math.max(1, heartbeat);
    }

    private long beat(NodeIdentity member) {
        return heartbeats.merge(member, 1 + random.nextInt(2), Integer::sum);
    }

    private NodeDigest entry(NodeIdentity member, long heartbeat) {
        ObservedCluster.NodeState state =
                known.members().getOrDefault(member, new ObservedCluster.NodeState(0, 0, 0, Map.of()));
        return new NodeDigest(member, heartbeat, near(state.lastGcVersion(), state), near(state.maxVersion(), state));
    }

    /** Returns a version that is usually at a boundary where the protocol's decision changes. */
    private long near(long number, ObservedCluster.NodeState state) {
        long chosen = switch (random.nextInt(8)) {
            case 0, 1, 2 -> number;
            case 3 -> state.maxVersion();
            case 4 -> state.lastGcVersion();
            case 5 -> 0;
            default -> number + random.nextInt(7) - 3;
        };
        return Math.max(0, chosen);
    }

    private Delta delta(NodeIdentity speaker) {
        List<NodeDelta> nodeDeltas = new ArrayList<>();
        for (NodeIdentity member : speakers) {
            if (isTrustedAbout(speaker, member) && random.nextInt(3) > 0) {
                nodeDeltas.add(nodeDelta(member));
            }
        }
        return new Delta(nodeDeltas);
    }

    private NodeDelta nodeDelta(NodeIdentity member) {
        ObservedCluster.NodeState state =
                known.members().getOrDefault(member, new ObservedCluster.NodeState(0, 0, 0, Map.of()));
        long from = random.nextInt(3) == 0 ? 0 : near(state.maxVersion(), state);
        List<KeyMutation> mutations = new ArrayList<>();
        long reached = from;
        for (int i = random.nextInt(5); i > 0; i--) {
            reached += 1 + random.nextInt(2);
            EntryStatus status = pick(List.of(EntryStatus.values()));
            String value = status == EntryStatus.TOMBSTONE ? "" : "v" + random.nextInt(3);
            mutations.add(new KeyMutation("k" + random.nextInt(KEYS), value, reached, status));
        }
        boolean bare = mutations.isEmpty() && random.nextInt(4) == 0;
        long max = bare ? 0 : reached + (random.nextInt(4) == 0 || mutations.isEmpty() ? random.nextInt(3) : 0);
        return new NodeDelta(member, near(state.lastGcVersion(), state), from, mutations, max);
    }

    private void write() {
        String key = "k" + random.nextInt(KEYS);
        String value = "v" + random.nextInt(3);
        int kind = random.nextInt(4);
        // For a key that is already deleted, chitchat writes another version. See DeviationsTest.
        boolean deleted = known.entryOf(twins.identity(), key) != null && known.valueOf(twins.identity(), key) == null;
        note("write " + kind + " " + key + "=" + value);
        switch (kind) {
            case 0 -> twins.write(subject -> subject.set(key, value));
            case 1 -> twins.write(subject -> subject.setWithTtl(key, value));
            case 2 ->
                twins.write(subject -> {
                    if (!deleted) {
                        subject.delete(key);
                    }
                });
            default ->
                twins.write(subject -> {
                    if (!deleted) {
                        subject.deleteAfterTtl(key);
                    }
                });
        }
    }

    private void rounds() {
        int rounds = Math.min(1 + random.nextInt(6), ROUNDS_BETWEEN_IDLES - roundsSinceIdle);
        note(rounds + " rounds");
        for (int i = 0; i < rounds; i++) {
            roundsSinceIdle++;
            Set<GossipAddress> introduced = new HashSet<>(Set.of(speakers.get(0).gossipAddress()));
            twins.java().view().live().forEach(member -> introduced.add(member.gossipAddress()));
            TwinMembers.Answers syns = twins.advance(INTERVAL, 1);
            // The targets are random, so only the contents can be compared.
            if (syns.rust().isEmpty() || syns.java().isEmpty()) {
                comparison.packets(syns.rust(), syns.java(), known);
            } else {
                comparison.syns(syns.rust().get(0), syns.java(), introduced, known);
            }
        }
    }

    /**
     * Idles until tombstones are collected. Some speakers keep sending heartbeats, and the others die or are removed.
     */
    private void idle() {
        List<NodeIdentity> beating =
                speakers.stream().filter(speaker -> random.nextInt(3) > 0).toList();
        note("rest with " + beating);
        roundsSinceIdle = 0;
        for (int i = 0; i < IDLE_ROUNDS / ROUNDS_PER_BEAT; i++) {
            twins.advance(INTERVAL, ROUNDS_PER_BEAT);
            comparison.noteLive(twins.java().view());
            beating.forEach(this::beatAlone);
        }
    }

    private void beatAlone(NodeIdentity speaker) {
        Digest digest = Digest.of(List.of(new NodeDigest(speaker, beat(speaker), 0, 0)));
        twins.receive(GossipPacket.of(
                speaker.gossipAddress(),
                twins.identity().gossipAddress(),
                version,
                new Message.Syn(digest, "interop")));
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private void note(String step) {
        lastSteps.add(step);
        if (lastSteps.size() > SHOWN_STEPS) {
            lastSteps.remove();
        }
    }
}
