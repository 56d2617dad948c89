/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.wire.DatagramWriter;
import io.gossip.core.internal.wire.DigestImage;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.NodeStates;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Writes V0 and V1 digests from a cached encoding. The layout is rebuilt when membership changes, and otherwise only
 * the numbers are updated.
 *
 * <p>If the whole digest does not fit, a partial one is sent, with the local node and the members that
 * {@link PartialDigestSelector} ranks first. This is a degraded mode, which is reported and counted. Splitting a digest
 * across datagrams would not help, because Rust members respond to each part and treat the members that it omits as
 * unknown.
 */
final class V0V1DigestWriter {
    /** The space that a partial digest leaves for the delta. */
    private static final int PARTIAL_RESERVE_BYTES = 8 * 1024;

    /** The bytes of the header, and of the entry count or block headers. */
    private static final int FIXED_BYTES = 8;

    /** The compression ratio to try first. The identities of one cluster are similar, and compress well. */
    private static final int V1_EXPECTED_RATIO = 4;

    /** An upper bound for the compression ratio of a digest with heartbeats. */
    private static final int V1_MAX_RATIO = 16;

    private static final int WARN_PERCENT = 70;
    private static final int REARM_PERCENT = 60;

    /** A smaller encoding is quick to rebuild, and is not cached for the occasional first contact. */
    private static final int WORTH_KEEPING_BYTES = 16 * 1024;

    private static final NodeStates NONE = NodeStates.copyOf(List.of());

    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final PartialDigestSelector selection;
    private DigestImage image = new DigestImage();
    private NodeStates laidOut = NONE;
    private long laidOutVersion = -1;
    /**
     * The number of members in the last partial digest that had a whole datagram, by version. It is absent while all
     * fit.
     */
    private final Map<ProtocolVersion, Integer> partEntries = new EnumMap<>(ProtocolVersion.class);

    /** Tells whether the size of this digest matters. It does not if all live members get V2. */
    private final ProtocolVersionNegotiator versions;

    private boolean warned;
    private boolean wasPart;

    V0V1DigestWriter(
            MemberLifecycleRegistry members,
            EffectBuffer effects,
            EngineCounters counters,
            RandomGenerator random,
            ProtocolVersionNegotiator versions) {
        this.versions = versions;
        this.members = members;
        this.effects = effects;
        this.counters = counters;
        this.selection = new PartialDigestSelector(members, random);
    }

    /**
     * Writes the whole digest or a part, so that the message stays within {@code maxBytes} and leaves
     * {@code reserveBytes} free. Returns false if not even the local entry fits.
     *
     * <p>{@code initiator} is the address that the digest responds to, or null for a SYN. Unverified members at that
     * address are listed even though they are not relayed, because they would otherwise send their whole state every
     * time.
     */
    boolean write(
            DatagramWriter writer,
            ProtocolVersion version,
            int maxBytes,
            int reserveBytes,
            @Nullable GossipAddress initiator) {
        layOut();
        boolean fits = writeLaidOut(writer, version, maxBytes, reserveBytes, initiator);
        if (image.plainBytes() < WORTH_KEEPING_BYTES && !versions.needsFullDigests()) {
            image = new DigestImage();
            laidOut = NONE;
            laidOutVersion = -1;
        }
        return fits;
    }

    private boolean writeLaidOut(
            DatagramWriter writer,
            ProtocolVersion version,
            int maxBytes,
            int reserveBytes,
            @Nullable GossipAddress initiator) {
        wasPart = false;
        boolean hasWholeDatagram = maxBytes == members.config().maxDatagramBytes();
        int beyondMax = members.config().maxDatagramBytes() - maxBytes;
        if (mayFit(version, maxBytes)) {
            if (initiator != null
                    && writeWith(members.sender.unverifiedAt(initiator), writer, beyondMax + reserveBytes)) {
                return true;
            }
            fill(image, laidOut);
            if (writer.digest(image, beyondMax + reserveBytes)) {
                measure(writer);
                warnOfSize(writer.digestBytes());
                if (hasWholeDatagram) {
                    partEntries.remove(version);
                }
                return true;
            }
        }
        wasPart = true;
        counters.add(EngineCounter.DIGESTS_PARTIAL, versions.needsFullDigests() ? 1 : 0);
        if (hasWholeDatagram) {
            warnOfSize(members.config().maxDatagramBytes());
        }
        int reserve = Math.max(reserveBytes, Math.min(PARTIAL_RESERVE_BYTES, maxBytes / 8));
        int available = Math.max(0, maxBytes - reserve - FIXED_BYTES);
        int named = writePart(writer, firstGuess(version, available, hasWholeDatagram), beyondMax + reserve, initiator);
        if (named >= 0 && hasWholeDatagram) {
            partEntries.put(version, named);
        }
        return named >= 0 || writePart(writer, 0, beyondMax + reserveBytes, initiator) >= 0;
    }

    /** Returns whether the last digest omitted members. */
    boolean wasPart() {
        return wasPart;
    }

    private void measure(DatagramWriter writer) {
        if (versions.needsFullDigests() || counters.digestBytes == 0) {
            counters.digestBytes = writer.digestBytes();
        }
    }

    /** Returns the number of members in a partial digest, or 0 while the whole digest fits. */
    int partEntries(ProtocolVersion version) {
        return partEntries.getOrDefault(version, 0);
    }

    // A compressed part may hold more entries than its plain size suggests. Each attempt costs a compression, so start
    // slightly above the last size that fit.
    private int firstGuess(ProtocolVersion version, int available, boolean hasWholeDatagram) {
        int max = version == ProtocolVersion.V0 ? available : V1_EXPECTED_RATIO * available;
        int last = partEntries(version);
        return version == ProtocolVersion.V0 || last == 0 || !hasWholeDatagram
                ? max
                : (int) Math.min(max, 1.03 * last * image.plainBytes() / laidOut.size());
    }

    @SuppressWarnings("ReferenceEquality") // the list is copied only when it first changes
    private boolean writeWith(List<TrackedMember> senders, DatagramWriter writer, int reserveBytes) {
        List<NodeState> nodes = laidOut;
        for (TrackedMember sender : senders) {
            if (!sender.isInDigest() && !sender.isScheduledForDeletion()) {
                nodes = nodes == laidOut ? new ArrayList<>(laidOut) : nodes;
                nodes.add(sender.node);
            }
        }
        if (nodes == laidOut) {
            return false;
        }
        nodes.sort(Comparator.comparing(NodeState::identity));
        return writer.digest(imageOf(NodeStates.copyOf(nodes)), reserveBytes);
    }

    // Responses to unverified senders may have little space, so detect cheaply that the whole digest cannot fit.
    private boolean mayFit(ProtocolVersion version, int maxBytes) {
        long max = version == ProtocolVersion.V0 ? maxBytes : (long) V1_MAX_RATIO * maxBytes;
        return image.plainBytes() <= max;
    }

    private void layOut() {
        if (laidOutVersion != members.digestVersion()) {
            laidOut = NodeStates.copyOf(members.index.inDigest());
            image.layout(laidOut.identities());
            laidOutVersion = members.digestVersion();
        }
    }

    /**
     * Tries fewer and fewer members until the digest fits. Returns their number, or -1 if not even the local entry
     * fits.
     */
    private int writePart(
            DatagramWriter writer, int maxPlainBytes, int reserveBytes, @Nullable GossipAddress initiator) {
        int places = (int) Math.min(laidOut.size(), (long) maxPlainBytes * laidOut.size() / (image.plainBytes() + 1));
        selection.rank(laidOut, places, initiator, effects.nowNanos());
        for (int plainBytes = maxPlainBytes; ; plainBytes -= plainBytes / 16 + 1) {
            int count = fitting(plainBytes);
            if (writer.digest(imageOf(part(count)), reserveBytes)) {
                measure(writer);
                return count + 1;
            }
            if (count == 0) {
                return -1;
            }
        }
    }

    /** Returns how many of the ranked members fit in addition to the local node. */
    private int fitting(int plainBytes) {
        long left = (long) plainBytes - entryBytes(members.self.identity());
        int count = 0;
        while (count < selection.size()) {
            left -= entryBytes(laidOut.identity(selection.position(count)));
            if (left < 0) {
                break;
            }
            count++;
        }
        return count;
    }

    private NodeStates part(int count) {
        List<NodeState> part = new ArrayList<>(count + 1);
        for (int at : selection.first(count)) {
            part.add(laidOut.get(at));
        }
        return NodeStates.copyOf(part);
    }

    static DigestImage imageOf(NodeStates nodes) {
        DigestImage made = new DigestImage();
        made.layout(nodes.identities());
        fill(made, nodes);
        return made;
    }

    private static int entryBytes(NodeIdentity identity) {
        return identity.wireLength() + 3 * Long.BYTES;
    }

    private static void fill(DigestImage image, NodeStates nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            image.set(i, nodes.heartbeat(i), nodes.lastGcVersion(i), nodes.maxVersion(i));
        }
    }

    private void warnOfSize(int bytes) {
        long percent = 100L * bytes / members.config().maxDatagramBytes();
        if (!warned && percent >= WARN_PERCENT && versions.keepsNeedingFullDigests()) {
            warned = true;
            effects.notice(
                    Effect.Notice.Kind.DIGEST_SIZE,
                    "the digest of " + laidOut.size() + " members takes " + percent
                            + " % of a datagram; beyond 100 % it is truncated. Set protocol to auto or v2 on all Java"
                            + " members, lower dead-node-grace-period, or use shorter node ids");
        } else if (warned && percent < REARM_PERCENT) {
            warned = false;
        }
    }
}
