/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.NodeDelta;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the state and the output of a Rust member and a Java member after identical inputs. They must be equal
 * except for expected deviations. The members that a deviation affects, and what can still be compared about them, are
 * tracked until the conversation ends.
 */
final class TwinComparison {
    private final NodeIdentity subject;
    private final Map<Deviation, Integer> seen = new EnumMap<>(Deviation.class);
    private final Set<NodeIdentity> diverged = new HashSet<>(); // members whose states are expected to differ
    private final Set<NodeIdentity> reset = new HashSet<>(); // members whose heartbeat chitchat lost in a reset
    private final Set<NodeIdentity> hidden = new HashSet<>(); // omitted from Rust's last SYN, but not yet from Java's
    private final Set<NodeIdentity> everLive = new HashSet<>();

    private int comparedSyns;

    TwinComparison(NodeIdentity subject) {
        this.subject = subject;
    }

    /** Returns how often each deviation occurred. */
    Map<Deviation, Integer> seen() {
        return seen;
    }

    /** Returns whether the states of a member are still expected to be equal. */
    boolean covers(NodeIdentity member) {
        return !diverged.contains(member);
    }

    /** Records that the states of a member differ from now on, because of a deviation. */
    void expect(Deviation deviation, NodeIdentity member) {
        count(deviation);
        (deviation == Deviation.HEARTBEAT_SURVIVES_RESET ? reset : diverged).add(member);
    }

    /** The digest to which the compared datagrams respond; empty if there is none. */
    private Digest request = Digest.of(List.of());

    private void count(Deviation deviation) {
        seen.merge(deviation, 1, Integer::sum);
    }

    void views(ObservedCluster rust, ObservedCluster java) {
        markDivergedAfterReset(rust.members().keySet(), java.members().keySet());
        Set<NodeIdentity> listed = comparable(java.members().keySet());
        assertThat(listed).as("listed").isEqualTo(comparable(rust.members().keySet()));
        for (NodeIdentity member : listed) {
            ObservedCluster.NodeState known = java.of(member);
            assertThat(known.withoutHeartbeat())
                    .as("state of %s", member)
                    .isEqualTo(rust.of(member).withoutHeartbeat());
            heartbeat(member, rust.of(member).heartbeat(), known.heartbeat());
        }
        Set<NodeIdentity> live = beating(java.live());
        assertThat(live).as("live").isEqualTo(beating(rust.live()));
        noteLive(java);
    }

    /** Records the live members. Must be called often enough that no member becomes live and dies in between. */
    void noteLive(ObservedCluster java) {
        everLive.retainAll(java.members().keySet()); // a removed member starts afresh
        everLive.addAll(java.live());
    }

    // A lost heartbeat makes a member live later, so chitchat also hides and removes it at a different time.
    private void markDivergedAfterReset(Set<NodeIdentity> rust, Set<NodeIdentity> java) {
        for (NodeIdentity member : reset) {
            if (rust.contains(member) != java.contains(member)) {
                diverged.add(member);
            }
        }
    }

    private Set<NodeIdentity> comparable(Set<NodeIdentity> members) {
        Set<NodeIdentity> result = new TreeSet<>(members);
        result.removeAll(diverged);
        return result;
    }

    private Set<NodeIdentity> beating(Set<NodeIdentity> members) {
        Set<NodeIdentity> result = comparable(members);
        result.removeAll(reset);
        return result;
    }

    private void heartbeat(NodeIdentity member, long rust, long java) {
        if (!reset.contains(member)) {
            assertThat(java).as("heartbeat of %s", member).isEqualTo(rust);
        }
    }

    /**
     * Compares the datagrams that both members sent.
     *
     * @param known the state that both members hold
     */
    void packets(List<GossipPacket> rust, List<GossipPacket> java, ObservedCluster known) {
        List<GossipPacket> answers = withoutFollowUpSyn(rust, java);
        assertThat(answers).as("number of datagrams sent").hasSameSizeAs(rust);
        for (int i = 0; i < answers.size(); i++) {
            assertThat(answers.get(i).to()).isEqualTo(rust.get(i).to());
            packet(rust.get(i), answers.get(i), known);
        }
    }

    /** Compares the datagrams with which both members responded to a message. */
    void responses(Message received, List<GossipPacket> rust, List<GossipPacket> java, ObservedCluster known) {
        request = digestOf(received);
        packets(rust, java, known);
        request = Digest.of(List.of());
    }

    // Removes the additional SYNs that Java sends to the same member after an ACK: one to catch up, and one after a
    // probe.
    private List<GossipPacket> withoutFollowUpSyn(List<GossipPacket> rust, List<GossipPacket> java) {
        if (rust.size() != 1 || java.size() < 2 || java.size() > 3) {
            return java;
        }
        boolean asksAgain = java.get(0).decode().message() instanceof Message.Ack
                && java.stream()
                        .skip(1)
                        .allMatch(more -> more.decode().message() instanceof Message.Syn
                                && more.to().equals(java.get(0).to()));
        if (!asksAgain) {
            return java;
        }
        count(Deviation.FOLLOW_UP_SYN);
        return java.subList(0, 1);
    }

    /** Compares the SYNs of a round. Only an address that is not {@code introduced} may get a probe instead. */
    void syns(GossipPacket rust, List<GossipPacket> java, Set<GossipAddress> introduced, ObservedCluster known) {
        List<GossipPacket> full = new ArrayList<>();
        for (GossipPacket syn : java) {
            if (digestOf(syn.decode().message()).size() > 0) {
                full.add(syn);
            } else {
                assertThat(syn.to()).as("target of a probe").isNotIn(introduced);
                count(Deviation.PROBE);
            }
        }
        if (!full.isEmpty()) {
            comparedSyns++;
            syn(rust, full.get(0), known);
        }
    }

    /** Returns the number of rounds whose digests were compared. */
    int comparedSyns() {
        return comparedSyns;
    }

    private void syn(GossipPacket rust, GossipPacket java, ObservedCluster known) {
        Set<NodeIdentity> late = byIdentity(digestOf(java.decode().message())).keySet();
        late.removeAll(byIdentity(digestOf(rust.decode().message())).keySet());
        late.retainAll(known.dead());
        late.removeIf(member -> !hidden.add(member)); // tolerated for one round only
        late.forEach(member -> count(Deviation.HIDDEN_A_ROUND_LATER));
        late.removeIf(member -> !diverged.add(member));
        packet(rust, java, known);
        diverged.removeAll(late);
        hidden.retainAll(late);
    }

    private void packet(GossipPacket rust, GossipPacket java, ObservedCluster known) {
        Envelope expected = rust.decode();
        Envelope actual = java.decode();
        assertThat(actual.version()).isEqualTo(expected.version());
        assertThat(actual.message()).hasSameClassAs(expected.message());
        digests(digestOf(expected.message()), digestOf(actual.message()));
        deltas(deltaOf(expected.message()), deltaOf(actual.message()), java.to(), known);
    }

    private static Digest digestOf(Message message) {
        if (message instanceof Message.Syn syn) return syn.digest();
        if (message instanceof Message.SynAck synAck) return synAck.digest();
        return Digest.of(List.of());
    }

    private static Delta deltaOf(Message message) {
        if (message instanceof Message.SynAck synAck) return synAck.delta();
        if (message instanceof Message.Ack ack) return ack.delta();
        return Delta.EMPTY;
    }

    private void digests(Digest rust, Digest java) {
        Map<NodeIdentity, NodeDigest> expected = byIdentity(rust);
        Map<NodeIdentity, NodeDigest> actual = byIdentity(java);
        markDivergedAfterReset(expected.keySet(), actual.keySet());
        assertThat(comparable(actual.keySet())).as("digest").isEqualTo(comparable(expected.keySet()));
        for (NodeIdentity member : comparable(actual.keySet())) {
            NodeDigest expectedEntry = Objects.requireNonNull(expected.get(member));
            NodeDigest actualEntry = Objects.requireNonNull(actual.get(member));
            heartbeat(member, expectedEntry.heartbeat(), actualEntry.heartbeat());
            assertThat(new NodeDigest(member, 0, actualEntry.lastGcVersion(), actualEntry.maxVersion()))
                    .as("digest entry")
                    .isEqualTo(new NodeDigest(member, 0, expectedEntry.lastGcVersion(), expectedEntry.maxVersion()));
        }
    }

    private static Map<NodeIdentity, NodeDigest> byIdentity(Digest digest) {
        Map<NodeIdentity, NodeDigest> entries = new HashMap<>();
        for (int i = 0; i < digest.size(); i++) {
            assertThat(entries.put(digest.identity(i), digest.entry(i)))
                    .as("second entry")
                    .isNull();
        }
        return entries;
    }

    private void deltas(Delta rust, Delta java, GossipAddress target, ObservedCluster known) {
        markDivergedAfterReset(deadIn(rust, target, known), deadIn(java, target, known));
        List<NodeDelta> expected = new ArrayList<>();
        List<NodeDelta> expectedLast = new ArrayList<>();
        for (NodeDelta nodeDelta : rust.nodeDeltas()) {
            if (!covers(nodeDelta.identity())) {
                continue;
            }
            if (nodeDelta.identity().gossipAddress().equals(target)) {
                count(Deviation.DELTA_OMITS_RECIPIENT);
            } else {
                (isLast(nodeDelta, known) ? expectedLast : expected).add(continuingReset(nodeDelta, known));
            }
        }
        if (!expected.isEmpty() && !expectedLast.isEmpty()) {
            count(Deviation.DEAD_LAST);
        }
        expected.addAll(expectedLast);
        List<NodeDelta> actual = java.nodeDeltas().stream()
                .filter(nodeDelta -> covers(nodeDelta.identity()))
                .toList();
        assertThat(actual).as("delta").containsExactlyInAnyOrderElementsOf(expected);
        assertThat(priorities(actual, known)).as("order of the delta").isEqualTo(priorities(expected, known));
    }

    /** Returns chitchat's node delta with the GC version that {@link Deviation#CONTINUED_RESET} requires. */
    private NodeDelta continuingReset(NodeDelta rust, ObservedCluster known) {
        for (int i = request.size() - 1; i >= 0; i--) { // the last of two entries for one member counts
            if (request.identity(i).equals(rust.identity())) {
                long peerGcVersion = request.lastGcVersion(i);
                if (peerGcVersion <= Math.max(request.maxVersion(i), rust.lastGcVersion())
                        || peerGcVersion > known.of(rust.identity()).maxVersion()) {
                    return rust;
                }
                count(Deviation.CONTINUED_RESET);
                return new NodeDelta(
                        rust.identity(),
                        peerGcVersion,
                        rust.fromVersionExcluded(),
                        rust.mutations(),
                        rust.maxVersion());
            }
        }
        return rust;
    }

    private static Set<NodeIdentity> deadIn(Delta delta, GossipAddress target, ObservedCluster known) {
        return delta.nodeDeltas().stream()
                .map(NodeDelta::identity)
                .filter(member -> known.dead().contains(member))
                .filter(member -> !member.gossipAddress().equals(target))
                .collect(Collectors.toSet());
    }

    private boolean isLast(NodeDelta nodeDelta, ObservedCluster known) {
        return everLive.contains(nodeDelta.identity()) && !known.live().contains(nodeDelta.identity());
    }

    // Members of equal priority are shuffled, so only the order of the priorities can be compared.
    private List<String> priorities(List<NodeDelta> nodeDeltas, ObservedCluster known) {
        return nodeDeltas.stream()
                .map(nodeDelta -> (isLast(nodeDelta, known) ? "last, " : "")
                        + (nodeDelta.fromVersionExcluded() == 0
                                ? "unknown, " + known.of(nodeDelta.identity()).maxVersion()
                                : "lacks " + nodeDelta.mutations().size()))
                .toList();
    }

    @Override
    public String toString() {
        return "comparison at " + subject + ": " + seen;
    }
}
