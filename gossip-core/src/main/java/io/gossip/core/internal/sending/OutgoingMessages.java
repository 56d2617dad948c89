/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.sending;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.identity.Utf8;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.encoding.WireFormat;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.protocolv2.CompactHandshake;
import io.gossip.core.internal.protocolv2.ResolvedDigest;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.DeltaBuilder;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.reconcile.NodeHead;
import io.gossip.core.reconcile.OversizedEntry;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.DatagramWriter;
import io.gossip.core.wire.MessageType;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Writes our messages: the digest from its prepared image, the delta cut to the room that is really left. */
public final class OutgoingMessages {
    /** The UDP payload that any network carries in one packet. */
    public static final int UNFRAGMENTED_BYTES = 1_232;

    /** The shortest delta is the end of its stream. */
    private static final int EMPTY_DELTA_BYTES = 1;

    /** As many deltas as a peer that catches up fetches per round in full datagrams. */
    private static final int STREAMING_DELTAS = 64;

    private final MemberRegistry members;
    private final EngineCounters counters;
    private final RandomGenerator random;
    private final DatagramWriter writer;
    private final FullDigestWriter digest;
    private final CompactHandshake compact;
    private final DeltaBuilder deltas = new DeltaBuilder();
    private final MemberDeltaPolicy standing;
    private final PeerPathTable paths;
    private boolean partialDigest;
    private boolean toldNothing;

    /** {@code describeKey} names a key in a warning. */
    public OutgoingMessages(
            MemberRegistry members,
            EffectBuffer effects,
            EngineCounters counters,
            RandomGenerator random,
            BooleanSupplier needsNames,
            UnaryOperator<String> describeKey) {
        this.members = members;
        this.counters = counters;
        this.random = random;
        this.writer = DatagramWriter.borrowing(members.config().maxDatagramBytes());
        this.digest = new FullDigestWriter(members, effects, counters, random, needsNames);
        this.compact = new CompactHandshake(members, effects, counters, random);
        this.standing = new MemberDeltaPolicy(members, counters);
        this.paths = new PeerPathTable(members, effects, counters, describeKey);
    }

    public void roundBegins() {
        paths.roundBegins();
    }

    /** Whether a peer has fetched more deltas in this round than it could with full datagrams. */
    public boolean isStreamingTo(GossipAddress peer) {
        return paths.deltasInRound(peer) >= STREAMING_DELTAS;
    }

    /** A SYN for one receiver. */
    public byte[] syn(ProtocolVersion version, GossipAddress target) {
        return members.evicted.hiddenFrom(target, () -> syn(version));
    }

    /** A SYN for any receiver but the owner of an evicted copy. */
    public byte[] syn(ProtocolVersion version) {
        int clusterIdBytes = 2 + Utf8.length(members.config().clusterId());
        writer.begin(version, MessageType.SYN);
        if (version == ProtocolVersion.V2) {
            writer.compactDigest(
                    compact.question(members.config().maxDatagramBytes() - writer.length() - clusterIdBytes));
            counters.digestBytes = writer.digestBytes();
        } else {
            digest.write(writer, version, members.config().maxDatagramBytes(), clusterIdBytes, null);
        }
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /** A SYN of version 2 that asks one thing: how far its receiver knows us. The answer says that by name and number. */
    public byte[] synAboutSelf() {
        writer.begin(ProtocolVersion.V2, MessageType.SYN);
        writer.compactDigest(compact.ownEntry().with(new Buckets(List.of(), false)));
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /**
     * Asks for a delta with a SYN-ACK, which every implementation answers with an ACK. In version 2 it names only ourselves and as
     * many of the wanted members as fit one packet. In the others it has the whole digest, since an omitted member counts as unknown.
     */
    public byte[] deltaRequest(ProtocolVersion version, Collection<Member> wanted, GossipAddress target) {
        int maxBytes = members.config().maxDatagramBytes();
        writer.begin(version, MessageType.SYN_ACK);
        if (version == ProtocolVersion.V2) {
            writer.compactDigest(compact.entriesOf(wanted, digestRoom(Math.min(maxBytes, PathMtuSearch.PACKET_BYTES))));
        } else {
            members.evicted.hiddenFrom(target, () -> digest.write(writer, version, maxBytes, EMPTY_DELTA_BYTES, null));
        }
        writer.beginDelta(EMPTY_DELTA_BYTES);
        writer.endDelta();
        return writer.finish();
    }

    /** Answers a SYN in at most {@code maxBytes}; null if not even our own digest entry fits. */
    public byte @Nullable [] synAck(ProtocolVersion version, Digest peer, GossipAddress target, int maxBytes) {
        writer.begin(version, MessageType.SYN_ACK);

        if (!members.evicted.hiddenFrom(
                target, () -> digest.write(writer, version, maxBytes, EMPTY_DELTA_BYTES, target))) {
            return null;
        }
        partialDigest = digest.wasPart();
        writeDelta(version, peer, target, maxBytes);
        return writer.finish();
    }

    public byte[] ack(ProtocolVersion version, Digest peer, GossipAddress target, int maxBytes) {
        partialDigest = false;
        writer.begin(version, MessageType.ACK);
        writeDelta(version, peer, target, maxBytes);
        return writer.finish();
    }

    /** Reads a digest of version 2 with what our own is made from. */
    public ResolvedDigest read(Digest peer) {
        return compact.read(peer);
    }

    /** Answers a SYN of version 2 in at most {@code maxBytes}; null if not even our own digest entry fits. */
    public byte @Nullable [] compactSynAck(ResolvedDigest syn, int requestBytes, GossipAddress target, int maxBytes) {
        acknowledge(syn, target);
        int room = answerDigestRoom(requestBytes, target, maxBytes);
        Digest own = members.evicted.<@Nullable Digest>hiddenFrom(target, () -> compact.answer(syn, target, room));
        return own == null ? null : compactAnswer(own, syn, target, maxBytes);
    }

    /** Answers a SYN-ACK of version 2 that asked back with another one; null if an ACK will do. */
    public byte @Nullable [] compactSynAckBack(
            ResolvedDigest synAck, int requestBytes, GossipAddress target, int maxBytes) {
        acknowledge(synAck, target);
        int room = answerDigestRoom(requestBytes, target, maxBytes);
        Digest own =
                members.evicted.<@Nullable Digest>hiddenFrom(target, () -> compact.answerBack(synAck, target, room));
        return own == null ? null : compactAnswer(own, synAck, target, maxBytes);
    }

    public byte[] compactAck(ResolvedDigest synAck, GossipAddress target, int maxBytes) {
        acknowledge(synAck, target);
        return compactAnswer(null, synAck, target, maxBytes);
    }

    // A request of several packets shows that digests of this cluster need them, and that they can arrive.
    private int answerDigestRoom(int requestBytes, GossipAddress target, int maxBytes) {
        boolean needsFragments = requestBytes > PathMtuSearch.PACKET_BYTES
                || 2 * members.self.identity().wireLength() > PathMtuSearch.PACKET_BYTES;
        return digestRoom(needsFragments ? maxBytes : paths.limitBytes(target, maxBytes));
    }

    private static int digestRoom(int maxBytes) {
        return maxBytes - WireFormat.HEADER_BYTES - EMPTY_DELTA_BYTES;
    }

    private byte[] compactAnswer(@Nullable Digest own, ResolvedDigest peer, GossipAddress target, int maxBytes) {
        writer.begin(ProtocolVersion.V2, own == null ? MessageType.ACK : MessageType.SYN_ACK);
        if (own != null) {
            writer.compactDigest(own);
        }
        partialDigest = own != null && compact.wasCut();
        Delta delta = deltas.build(
                compact.stale(peer), beginDelta(target, maxBytes), standing.towards(target, false), random);
        endDelta(delta, target, maxBytes);
        return writer.finish();
    }

    /** An ACK is the same in all versions. One in version 2 ends a handshake; what comes unasked everybody can read. */
    private void beginUnasked(ProtocolVersion version) {
        writer.begin(version == ProtocolVersion.V2 ? ProtocolVersion.V0 : version, MessageType.ACK);
    }

    /** A push: the datagram, what is in it, and whether that is less than it was to tell. */
    public record News(byte[] datagram, Delta delta, boolean isCut) {}

    /** Tells of some states what happened after a version, in an ACK of at most {@code maxBytes}. */
    public News news(ProtocolVersion version, Map<NodeState, Long> fromVersions, GossipAddress target, int maxBytes) {
        beginUnasked(version);
        Delta delta = deltas.build(
                fromVersions, writer.beginDelta(maxBytes - writer.length()), standing.towards(target, false));
        writer.endDelta();
        count(delta);
        return new News(writer.finish(), delta, deltas.wasCut());
    }

    /**
     * Says how far we know a member, to itself, in a delta about it that brings nothing; and asks the same of it if there is
     * a delta about us beside it.
     */
    public byte[] receipt(ProtocolVersion version, Member member, long ownFromVersion, boolean asks) {
        GossipAddress target = member.identity().gossipAddress();
        beginUnasked(version);
        int maxBytes = members.config().maxDatagramBytes();
        int limitBytes = paths.limitBytes(target, maxBytes);
        ByteBudget budget = beginReceipt(member, limitBytes);
        if (asks) {
            Map<NodeState, Long> from = Map.of(members.self, ownFromVersion);
            Delta own = deltas.build(from, budget, standing.towards(target, false));
            if (own.isEmpty() && deltas.wasCut() && limitBytes < maxBytes) { // the next entry is tried whole
                int entryBytes = deltas.oversized().isEmpty()
                        ? limitBytes
                        : deltaBytes(deltas.oversized().get(0));
                budget = beginReceipt(member, limitBytes + entryBytes);
                own = deltas.build(from, budget, standing.towards(target, false));
            }
            count(own);
            if (own.isEmpty()) { // a value that fills a datagram travels by itself
                addNothingNew(members.self, ownFromVersion, budget);
            }
        }
        writer.endDelta();
        return writer.finish();
    }

    private ByteBudget beginReceipt(Member member, int maxBytes) {
        ByteBudget budget = writer.beginDelta(maxBytes - writer.length());
        addNothingNew(member.node, member.isEvicted() ? 0 : member.node.maxVersion(), budget);
        return budget;
    }

    /** Asks a live member for what follows our scanned versions, and tells it how much of its own state is stored; null if that does not fit. */
    public byte @Nullable [] readAhead(ProtocolVersion version, Member peer) {
        writer.begin(version, MessageType.SYN_ACK);
        if (!ReadAheadDigestWriter.write(writer, version, members, peer, random)) {
            return null;
        }
        ByteBudget budget = writer.beginDelta(members.config().maxDatagramBytes() - writer.length());
        boolean isTruthful = peer.node.isComplete() || addNothingNew(peer.node, peer.node.maxVersion(), budget);
        writer.endDelta();
        byte[] request = writer.finish();
        return isTruthful ? request : null;
    }

    private static boolean addNothingNew(NodeState node, long version, ByteBudget budget) {
        return budget.addNodeWithMaxVersion(new NodeHead(node.identity(), 0, version), version);
    }

    public byte[] badCluster(ProtocolVersion version) {
        writer.begin(version, MessageType.BAD_CLUSTER);
        return writer.finish();
    }

    /** Whether the last SYN-ACK or ACK says less than it would with more room. */
    public boolean wasCut() {
        return partialDigest || deltas.wasCut();
    }

    /** Whether the delta of the last SYN-ACK or ACK was empty. */
    public boolean toldNothing() {
        return toldNothing;
    }

    private void writeDelta(ProtocolVersion version, Digest peer, GossipAddress target, int maxBytes) {
        boolean isPart = isPart(peer, version);
        if (paths.hasInFlight(target)) {
            paths.acknowledge(target, version, owner -> {
                NodeDigest known = find(peer, owner);
                return known != null || isPart ? known : new NodeDigest(owner, 0, 0, 0);
            });
        }
        Delta delta = deltas.build(
                members.cluster, peer, beginDelta(target, maxBytes), standing.towards(target, isPart), random);
        endDelta(delta, target, maxBytes);
    }

    /** Takes a digest of version 2 for the acknowledgement of the deltas in flight, as far as it shows versions. */
    private void acknowledge(ResolvedDigest peer, GossipAddress source) {
        if (paths.hasInFlight(source) && peer.showsVersions()) {
            Digest numbered = peer.numbered();
            Map<NodeState, NodeDigest> stale = compact.stale(peer);
            paths.acknowledge(source, ProtocolVersion.V2, owner -> {
                NodeDigest known = find(numbered, owner);
                return known != null ? known : stale.get(members.cluster.find(owner));
            });
        }
    }

    private static @Nullable NodeDigest find(Digest digest, NodeIdentity identity) {
        for (int i = digest.size() - 1; i >= 0; i--) {
            if (digest.identity(i).equals(identity)) {
                return digest.entry(i);
            }
        }
        return null;
    }

    // A digest that exceeds the limit cannot be helped, and should not travel without data.
    private ByteBudget beginDelta(GossipAddress target, int maxBytes) {
        int limitBytes = paths.limitBytes(target, maxBytes);
        int room = writer.length() < limitBytes ? limitBytes - writer.length() : limitBytes;
        return writer.beginDelta(Math.min(room, maxBytes - writer.length()));
    }

    /** Ends the delta of an answer, or replaces it with an entry that exceeds the peer's size limit. */
    private void endDelta(Delta limited, GossipAddress target, int maxBytes) {
        OversizedEntry entry = deltas.oversized().isEmpty() ? null : chooseOversized(limited, target, maxBytes);
        Delta delta = entry == null
                ? limited
                : deltas.build(
                        Map.of(entry.node(), entry.fromVersion()),
                        writer.beginDelta(deltaBytes(entry)),
                        standing.towards(target, false));
        writer.endDelta();
        toldNothing = delta.isEmpty();
        count(delta);
        paths.sent(target, delta, writer.length(), deltas.wasCut(), entry != null);
    }

    private @Nullable OversizedEntry chooseOversized(Delta limited, GossipAddress target, int maxBytes) {
        List<OversizedEntry> sendable = deltas.oversized().stream()
                .filter(entry -> writer.length() + deltaBytes(entry) <= maxBytes)
                .toList();
        return paths.tryWhole(target, sendable, !limited.isEmpty());
    }

    private static int deltaBytes(OversizedEntry entry) {
        return DatagramWriter.deltaBytes(entry.node().identity(), entry.bytes());
    }

    private void count(Delta delta) {
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            counters.deltaEntriesSent += nodeDelta.mutations().size();
        }
    }

    // Whoever names about as many members as we can has no room for all either. Few are what a newcomer knows.
    private boolean isPart(Digest peer, ProtocolVersion version) {
        int ours = digest.partEntries(version);
        return ours > 0 && 2 * peer.size() > ours;
    }
}
