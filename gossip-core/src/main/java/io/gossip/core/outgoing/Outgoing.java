/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.outgoing;

import io.gossip.core.bytes.WireNumbers;
import io.gossip.core.compact.CompactDigests;
import io.gossip.core.compact.Reading;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.Utf8;
import io.gossip.core.life.Members;
import io.gossip.core.member.Member;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.DeltaBuilder;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeHead;
import io.gossip.core.report.Counters;
import io.gossip.core.report.Effects;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.DatagramWriter;
import io.gossip.core.wire.MessageType;
import io.gossip.core.wire.ProtocolVersion;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Writes our messages: the digest from its prepared image, the delta cut to the room that is really left. */
public final class Outgoing {
    /** The shortest delta is the end of its stream. */
    private static final int EMPTY_DELTA_BYTES = 1;

    private final Members members;
    private final Counters counters;
    private final RandomGenerator random;
    private final DatagramWriter writer;
    private final OwnDigest digest;
    private final CompactDigests compact;
    private final DeltaBuilder deltas = new DeltaBuilder();
    private final DeltaStanding standing;
    private boolean partialDigest;
    private boolean toldNothing;

    public Outgoing(
            Members members, Effects effects, Counters counters, RandomGenerator random, BooleanSupplier needsNames) {
        this.members = members;
        this.counters = counters;
        this.random = random;
        this.writer = DatagramWriter.borrowing(members.config().maxDatagramBytes());
        this.digest = new OwnDigest(members, effects, counters, random, needsNames);
        this.compact = new CompactDigests(members, effects, counters, random);
        this.standing = new DeltaStanding(members, counters);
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
    public Reading read(Digest peer) {
        return compact.read(peer);
    }

    /** Answers a SYN of version 2 in at most {@code maxBytes}; null if not even our own digest entry fits. */
    public byte @Nullable [] compactSynAck(Reading syn, GossipAddress target, int maxBytes) {
        Digest own = members.evicted.<@Nullable Digest>hiddenFrom(
                target, () -> compact.answer(syn, target, digestRoom(maxBytes)));
        return own == null ? null : compactAnswer(own, syn, target, maxBytes);
    }

    /** Answers a SYN-ACK of version 2 that asked back with another one; null if an ACK will do. */
    public byte @Nullable [] compactSynAckBack(Reading synAck, GossipAddress target, int maxBytes) {
        Digest own = members.evicted.<@Nullable Digest>hiddenFrom(
                target, () -> compact.answerBack(synAck, target, digestRoom(maxBytes)));
        return own == null ? null : compactAnswer(own, synAck, target, maxBytes);
    }

    public byte[] compactAck(Reading synAck, GossipAddress target, int maxBytes) {
        return compactAnswer(null, synAck, target, maxBytes);
    }

    private static int digestRoom(int maxBytes) {
        return maxBytes - WireNumbers.HEADER_BYTES - EMPTY_DELTA_BYTES;
    }

    private byte[] compactAnswer(@Nullable Digest own, Reading peer, GossipAddress target, int maxBytes) {
        writer.begin(ProtocolVersion.V2, own == null ? MessageType.ACK : MessageType.SYN_ACK);
        if (own != null) {
            writer.compactDigest(own);
        }
        partialDigest = own != null && compact.wasCut();
        endDelta(deltas.build(
                compact.stale(peer),
                writer.beginDelta(maxBytes - writer.length()),
                standing.towards(target, false),
                random));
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
        ByteBudget budget = writer.beginDelta(members.config().maxDatagramBytes() - writer.length());
        addNothingNew(member.node, member.isEvicted() ? 0 : member.node.maxVersion(), budget);
        if (asks) {
            Delta own = deltas.build(Map.of(members.self, ownFromVersion), budget, standing.towards(target, false));
            count(own);
            if (own.isEmpty()) { // a value that fills a datagram travels by itself
                addNothingNew(members.self, ownFromVersion, budget);
            }
        }
        writer.endDelta();
        return writer.finish();
    }

    /** Asks a live member for what follows our scanned versions, and tells it how much of its own state is stored; null if that does not fit. */
    public byte @Nullable [] readAhead(ProtocolVersion version, Member peer) {
        writer.begin(version, MessageType.SYN_ACK);
        if (!ReadAheadDigest.write(writer, version, members, peer, random)) {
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
        Delta delta = deltas.build(
                members.cluster,
                peer,
                writer.beginDelta(maxBytes - writer.length()),
                standing.towards(target, isPart(peer, version)),
                random);
        endDelta(delta);
    }

    private void endDelta(Delta delta) {
        writer.endDelta();
        toldNothing = delta.isEmpty();
        count(delta);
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
