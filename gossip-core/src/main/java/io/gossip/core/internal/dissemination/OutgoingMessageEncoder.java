/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.internal.wire.DatagramWriter;
import io.gossip.core.internal.wire.DigestImage;
import io.gossip.core.internal.wire.MessageType;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.DeltaBuilder;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.reconcile.NodeHead;
import io.gossip.core.reconcile.OverBudgetDeltaEntry;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.NodeStates;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Encodes outgoing messages. The digest comes from its cached encoding, and the delta is truncated to the remaining
 * space.
 */
public final class OutgoingMessageEncoder {
    /** The UDP payload that any network carries in one packet. */
    static final int UNFRAGMENTED_BYTES = 1_232;

    /** An empty delta consists of its end marker. */
    private static final int EMPTY_DELTA_BYTES = 1;

    /** The number of full-size deltas that a peer fetches per round during catch-up. */
    private static final int STREAMING_DELTAS = 64;

    private final MemberLifecycleRegistry members;
    private final EngineCounters counters;
    private final RandomGenerator random;
    private final DatagramWriter writer;
    private final V0V1DigestWriter digest;
    private final CompactHandshakeDigestFactory compact;
    private final DeltaBuilder deltas = new DeltaBuilder();
    private final DeltaContentPolicy policy;
    private final PeerPathMtuTable paths;
    private boolean partialDigest;
    private boolean wasRequestBlocked;
    private boolean wasDeltaEmpty;

    /** The total for all peers, which spares most datagrams a lookup. */
    private int deltasInRound;

    /** Creates an encoder. {@code describeKey} formats a key for a warning. */
    public OutgoingMessageEncoder(
            MemberLifecycleRegistry members,
            EffectBuffer effects,
            EngineCounters counters,
            RandomGenerator random,
            ProtocolVersionNegotiator versions,
            UnaryOperator<String> describeKey) {
        this.members = members;
        this.counters = counters;
        this.random = random;
        this.writer = DatagramWriter.borrowing(members.config().maxDatagramBytes());
        this.digest = new V0V1DigestWriter(members, effects, counters, random, versions);
        this.compact = new CompactHandshakeDigestFactory(members, effects, counters, random);
        this.policy = new DeltaContentPolicy(members, effects, counters);
        this.paths = new PeerPathMtuTable(members, effects, counters, describeKey);
    }

    public void roundBegins() {
        deltasInRound = 0;
        paths.roundBegins();
    }

    /** Returns whether a peer has fetched more deltas in this round than it could with full datagrams. */
    public boolean isStreamingTo(GossipAddress peer) {
        return deltasInRound >= STREAMING_DELTAS && paths.deltasInRound(peer) >= STREAMING_DELTAS;
    }

    /** Encodes a SYN for one receiver. */
    public byte[] syn(ProtocolVersion version, GossipAddress target) {
        return members.evicted.hiddenFrom(target, () -> syn(version));
    }

    /** Encodes a SYN for any receiver except the owner of an evicted copy. */
    public byte[] syn(ProtocolVersion version) {
        int clusterIdBytes = 2 + Utf8.length(members.config().clusterId());
        writer.begin(version, MessageType.SYN);
        if (version == ProtocolVersion.V2) {
            writer.compactDigest(
                    compact.synDigest(members.config().maxDatagramBytes() - writer.length() - clusterIdBytes));
            counters.digestBytes = writer.digestBytes();
        } else {
            digest.write(writer, version, members.config().maxDatagramBytes(), clusterIdBytes, null);
        }
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /** Encodes a SYN that names nobody. In V2, a member that knows the same members reads it like any other SYN. */
    public byte[] probe(ProtocolVersion version, GossipAddress target) {
        int available = members.config().maxDatagramBytes()
                - GossipWireFormat.HEADER_BYTES
                - (2 + Utf8.length(members.config().clusterId()));
        Digest brief = version == ProtocolVersion.V2
                ? members.evicted.<@Nullable Digest>hiddenFrom(target, () -> compact.briefDigest(available))
                : null;
        if (brief == null) {
            writer.begin(version == ProtocolVersion.V2 ? ProtocolVersion.V0 : version, MessageType.SYN);
            DigestImage empty = new DigestImage();
            empty.layout(List.of());
            writer.digest(empty, 0);
        } else {
            writer.begin(version, MessageType.SYN);
            writer.compactDigest(brief);
        }
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /** Encodes a SYN that lists only this node, as if it knew no other member. */
    public byte[] joiningSyn(ProtocolVersion version) {
        writer.begin(version, MessageType.SYN);
        if (version == ProtocolVersion.V2) {
            writer.compactDigest(compact.ownEntry());
        } else {
            writer.digest(V0V1DigestWriter.imageOf(NodeStates.copyOf(List.of(members.self))), 0);
        }
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /** Returns whether the last V0 or V1 digest that had a whole datagram omitted members. */
    public boolean omitsMembers(ProtocolVersion version) {
        return digest.partEntries(version) > 0;
    }

    /** Encodes a V2 SYN that asks only for the receiver's version of this node. The response has the full entry. */
    public byte[] synAboutSelf() {
        writer.begin(ProtocolVersion.V2, MessageType.SYN);
        writer.compactDigest(compact.ownEntry().with(new Buckets(List.of(), false)));
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /**
     * Encodes a V2 SYN that lists only this node and its receiver. While one of the two is joining, their member lists differ, and a
     * usual SYN would make both send a whole bucket by name.
     */
    public byte[] greeting(TrackedMember receiver) {
        int available = digestCapacity(members.config().maxDatagramBytes())
                - (2 + Utf8.length(members.config().clusterId()));
        writer.begin(ProtocolVersion.V2, MessageType.SYN);
        writer.compactDigest(members.evicted.hiddenFrom(
                receiver.identity().gossipAddress(), () -> compact.entriesOf(List.of(receiver), available)));
        writer.clusterId(members.config().clusterId());
        return writer.finish();
    }

    /**
     * Requests a delta with a SYN-ACK, to which every implementation responds with an ACK. In V2, it lists only this
     * node and as many of the wanted members as fit into one packet. In V0 and V1, it has the whole digest, since an
     * omitted member counts as unknown.
     */
    byte[] deltaRequest(ProtocolVersion version, Collection<TrackedMember> wanted, GossipAddress target) {
        int maxBytes = members.config().maxDatagramBytes();
        writer.begin(version, MessageType.SYN_ACK);
        if (version == ProtocolVersion.V2) {
            writer.compactDigest(
                    compact.entriesOf(wanted, digestCapacity(Math.min(maxBytes, PathMtuSearch.PACKET_BYTES))));
        } else {
            members.evicted.hiddenFrom(target, () -> digest.write(writer, version, maxBytes, EMPTY_DELTA_BYTES, null));
        }
        writer.emptyDelta();
        return writer.finish();
    }

    /**
     * Encodes the response to a SYN in at most {@code maxBytes}. Returns null if not even the local digest entry fits.
     */
    public byte @Nullable [] synAck(ProtocolVersion version, Digest peer, GossipAddress target, int maxBytes) {
        writer.begin(version, MessageType.SYN_ACK);

        if (!members.evicted.hiddenFrom(
                target, () -> digest.write(writer, version, maxBytes, EMPTY_DELTA_BYTES, target))) {
            return null;
        }
        partialDigest = digest.wasPart();
        return finishWithDelta(version, peer, target, maxBytes);
    }

    public byte[] ack(ProtocolVersion version, Digest peer, GossipAddress target, int maxBytes) {
        partialDigest = false;
        writer.begin(version, MessageType.ACK);
        return finishWithDelta(version, peer, target, maxBytes);
    }

    /** Resolves a V2 digest against the local member list. */
    public ResolvedCompactDigest read(Digest peer) {
        return compact.read(peer);
    }

    /**
     * Encodes the response to a V2 SYN in datagrams of at most {@code maxBytes}. Only a live member gets more than one. There is
     * none if not even the local digest entry fits.
     */
    public List<byte[]> compactSynAck(ResolvedCompactDigest syn, int requestBytes, GossipAddress target, int maxBytes) {
        acknowledge(syn, target);
        int available = responseDigestCapacity(requestBytes, target, maxBytes);
        int partBytes = Math.min(available, digestCapacity(Math.max(requestBytes, PathMtuSearch.PACKET_BYTES)));
        List<Digest> parts =
                members.evicted.hiddenFrom(target, () -> compact.answer(syn, target, available, partBytes));
        List<byte[]> datagrams = new ArrayList<>(parts.size());
        for (Digest part : parts) {
            datagrams.add(datagrams.isEmpty() ? compactAnswer(part, syn, target, maxBytes) : withoutDelta(part));
        }
        return datagrams;
    }

    private byte[] withoutDelta(Digest part) {
        writer.begin(ProtocolVersion.V2, MessageType.SYN_ACK);
        writer.compactDigest(part);
        writer.emptyDelta();
        return writer.finish();
    }

    /** Encodes the SYN-ACK for a V2 SYN-ACK that requested one. Returns null if an ACK is enough. */
    public byte @Nullable [] compactSynAckReply(
            ResolvedCompactDigest synAck, int requestBytes, GossipAddress target, int maxBytes) {
        acknowledge(synAck, target);
        int available = responseDigestCapacity(requestBytes, target, maxBytes);
        Digest own = members.evicted.<@Nullable Digest>hiddenFrom(
                target, () -> compact.replyDigest(synAck, target, available));
        return own == null ? null : compactAnswer(own, synAck, target, maxBytes);
    }

    public byte[] compactAck(ResolvedCompactDigest synAck, GossipAddress target, int maxBytes) {
        acknowledge(synAck, target);
        return compactAnswer(null, synAck, target, maxBytes);
    }

    // A request of several packets shows that digests of this cluster need them, and that they can arrive.
    private int responseDigestCapacity(int requestBytes, GossipAddress target, int maxBytes) {
        boolean needsFragments = requestBytes > PathMtuSearch.PACKET_BYTES
                || 2 * members.self.identity().wireLength() > PathMtuSearch.PACKET_BYTES;
        return digestCapacity(needsFragments ? maxBytes : paths.limitBytes(target, maxBytes));
    }

    private static int digestCapacity(int maxBytes) {
        return maxBytes - GossipWireFormat.HEADER_BYTES - EMPTY_DELTA_BYTES;
    }

    private byte[] compactAnswer(@Nullable Digest own, ResolvedCompactDigest peer, GossipAddress target, int maxBytes) {
        writer.begin(ProtocolVersion.V2, own == null ? MessageType.ACK : MessageType.SYN_ACK);
        if (own != null) {
            writer.compactDigest(own);
        }
        partialDigest = own != null && compact.wasTruncated();
        Delta delta = deltas.build(
                compact.stale(peer),
                beginDelta(target, maxBytes),
                policy.towards(target, false).after(own),
                random);
        return finishResponse(delta, target, maxBytes);
    }

    /**
     * An ACK has the same layout in all versions. A V2 ACK ends a handshake, and unsolicited ones must be readable by
     * every member.
     */
    private void beginUnasked(ProtocolVersion version) {
        writer.begin(version == ProtocolVersion.V2 ? ProtocolVersion.V0 : version, MessageType.ACK);
    }

    /** An eager push: the datagram, its delta, and whether that was truncated. */
    record Push(byte[] datagram, Delta delta, boolean isTruncated) {}

    /** Encodes the changes of some states after the given versions, in an ACK of at most {@code maxBytes}. */
    Push push(ProtocolVersion version, Map<NodeState, Long> fromVersions, GossipAddress target, int maxBytes) {
        beginUnasked(version);
        Delta delta =
                deltas.build(fromVersions, budget(maxBytes - writer.length(), target), policy.towards(target, false));
        writer.endDelta();
        count(delta);
        return new Push(writer.finish(), delta, deltas.wasCut());
    }

    /**
     * Encodes a receipt, which is an empty node delta about the receiver. If {@code asks} is set, a node delta about
     * this node follows it, and requests a receipt in return.
     */
    byte[] receipt(ProtocolVersion version, TrackedMember member, long ownFromVersion, boolean asks) {
        GossipAddress target = member.identity().gossipAddress();
        beginUnasked(version);
        int maxBytes = members.config().maxDatagramBytes();
        int limitBytes = paths.limitBytes(target, maxBytes);
        ByteBudget budget = beginReceipt(member, limitBytes);
        wasRequestBlocked = false;
        boolean hasOverBudgetEntry = false;
        if (asks && isDownloading(member, ownFromVersion)) {
            addNothingNew(members.self, ownFromVersion, budget);
        } else if (asks) {
            Map<NodeState, Long> from = Map.of(members.self, ownFromVersion);
            Delta own = deltas.build(from, budget, policy.towards(target, false));
            if (own.isEmpty() && deltas.wasCut() && limitBytes < maxBytes) { // send the next entry whole
                int entryBytes = deltas.overBudget().isEmpty()
                        ? limitBytes
                        : deltaBytes(deltas.overBudget().get(0));
                budget = beginReceipt(member, limitBytes + entryBytes);
                own = deltas.build(from, budget, policy.towards(target, false));
                hasOverBudgetEntry = !own.isEmpty();
            }
            count(own);
            if (own.isEmpty()) { // a value that fills a datagram is sent separately
                wasRequestBlocked = deltas.wasCut();
                addNothingNew(members.self, ownFromVersion, budget);
            }
        }
        writer.endDelta();
        return finish(target, hasOverBudgetEntry);
    }

    /** Returns whether the receipt request that was just encoded had no room for the next entry, which only a push can carry. */
    boolean wasRequestBlocked() {
        return wasRequestBlocked;
    }

    /** Returns whether the receipt request that was just encoded with these arguments has all later local versions. */
    boolean wasRequestWhole(TrackedMember member, long ownFromVersion) {
        return !isDownloading(member, ownFromVersion) && !deltas.wasCut();
    }

    /** Returns whether a member is still fetching the local state, of which receipt requests would send it a second copy. */
    private boolean isDownloading(TrackedMember member, long ownVersion) {
        return DeltaContentPolicy.isLarge(members.self)
                && (Long.compareUnsigned(ownVersion, member.localVersionAtAdmission()) < 0
                        || Long.compareUnsigned(ownVersion, members.self.lastGcVersion()) < 0);
    }

    private ByteBudget beginReceipt(TrackedMember member, int maxBytes) {
        ByteBudget budget = budget(maxBytes - writer.length(), member.identity().gossipAddress());
        addNothingNew(member.node, member.isEvicted() ? 0 : member.node.maxVersion(), budget);
        return budget;
    }

    /**
     * Encodes a request for the data after the scanned versions, with a receipt for the stored version of the peer's
     * own state. Returns null if that does not fit.
     */
    byte @Nullable [] readAhead(ProtocolVersion version, TrackedMember peer) {
        writer.begin(version, MessageType.SYN_ACK);
        if (!ControlKeyRequestDigestWriter.write(writer, version, members, peer, random)) {
            return null;
        }
        ByteBudget budget = budget(
                members.config().maxDatagramBytes() - writer.length(),
                peer.identity().gossipAddress());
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

    /** Returns whether the last SYN-ACK or ACK was truncated. */
    public boolean wasTruncated() {
        return partialDigest || deltas.wasCut();
    }

    /** Returns whether the delta of the last SYN-ACK or ACK was empty. */
    public boolean wasDeltaEmpty() {
        return wasDeltaEmpty;
    }

    private byte[] finishWithDelta(ProtocolVersion version, Digest peer, GossipAddress target, int maxBytes) {
        boolean isPart = isPart(peer, version);
        if (paths.hasInFlight(target)) {
            paths.acknowledge(target, version, owner -> {
                NodeDigest known = find(peer, owner);
                return known != null || isPart ? known : new NodeDigest(owner, 0, 0, 0);
            });
        }
        Delta delta = deltas.build(
                members.cluster, peer, beginDelta(target, maxBytes), policy.towards(target, isPart), random);
        return finishResponse(delta, target, maxBytes);
    }

    /** Treats a V2 digest as the acknowledgement of the deltas in flight, as far as it shows versions. */
    private void acknowledge(ResolvedCompactDigest peer, GossipAddress source) {
        if (peer.showsVersions() && paths.hasInFlight(source)) {
            Digest fullEntries = peer.fullEntries();
            Map<NodeState, NodeDigest> stale = compact.stale(peer);
            paths.acknowledge(source, ProtocolVersion.V2, owner -> {
                NodeDigest known = find(fullEntries, owner);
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

    // A digest that exceeds the limit is unavoidable, and should not travel without data.
    private ByteBudget beginDelta(GossipAddress target, int maxBytes) {
        int limitBytes = paths.limitBytes(target, maxBytes);
        int available = writer.length() < limitBytes ? limitBytes - writer.length() : limitBytes;
        return budget(Math.min(available, maxBytes - writer.length()), target);
    }

    private ByteBudget budget(int deltaBytes, GossipAddress target) {
        return writer.beginDelta(deltaBytes, () -> CompressionChoice.towards(target, members));
    }

    /** Ends a response with its delta, or with an entry that exceeds the peer's size limit instead. */
    private byte[] finishResponse(Delta limited, GossipAddress target, int maxBytes) {
        OverBudgetDeltaEntry entry = deltas.overBudget().isEmpty() ? null : chooseOverBudget(limited, target, maxBytes);
        Delta delta = entry == null
                ? limited
                : deltas.buildFrom(entry, budget(deltaBytes(entry), target), policy.towards(target, false));
        writer.endDelta();
        wasDeltaEmpty = delta.isEmpty();
        deltasInRound += wasDeltaEmpty ? 0 : 1;
        count(delta);
        paths.sent(target, delta, writer.length(), deltas.wasCut(), entry != null);
        return finish(target, entry != null);
    }

    private byte[] finish(GossipAddress target, boolean hasOverBudgetEntry) {
        byte[] datagram = writer.finish();
        if (hasOverBudgetEntry) {
            paths.tunnel(target, datagram);
        }
        return datagram;
    }

    private @Nullable OverBudgetDeltaEntry chooseOverBudget(Delta limited, GossipAddress target, int maxBytes) {
        List<OverBudgetDeltaEntry> sendable = deltas.overBudget().stream()
                .filter(entry -> writer.length() + deltaBytes(entry) <= maxBytes)
                .toList();
        return paths.tryWhole(target, sendable, !limited.isEmpty());
    }

    private static int deltaBytes(OverBudgetDeltaEntry entry) {
        return DatagramWriter.deltaBytes(entry.node().identity(), entry.bytes());
    }

    private void count(Delta delta) {
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            counters.add(EngineCounter.DELTA_ENTRIES_SENT, nodeDelta.mutations().size());
        }
    }

    // A peer that lists about as many members as fit here has a partial digest too. A joining member lists only a few.
    private boolean isPart(Digest peer, ProtocolVersion version) {
        int localEntries = digest.partEntries(version);
        return localEntries > 0 && 2 * peer.size() > localEntries;
    }
}
