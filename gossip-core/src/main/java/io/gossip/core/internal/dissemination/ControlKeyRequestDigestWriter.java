/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.internal.wire.DatagramWriter;
import io.gossip.core.internal.wire.DigestImage;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/** Writes the digest of a read-ahead request for control keys, which shows scanned versions in place of max versions. */
final class ControlKeyRequestDigestWriter {
    /** An upper bound for the three numbers of an entry in any protocol version. */
    private static final int NUMBERS_BYTES = 32;

    /** An upper bound for the header, the framing of the digest, and a receipt without its identity. */
    private static final int FIXED_BYTES = 128;

    private ControlKeyRequestDigestWriter() {}

    /**
     * Lists this node, the peer, and as many other members as fit. Returns false if nothing was written. Other members at the
     * peer's address are omitted: one of them may receive the request, and the receipt corrects only the peer's version.
     * The peer's predecessors are listed, because it would otherwise fill each response with their keys.
     */
    static boolean write(
            DatagramWriter writer,
            ProtocolVersion version,
            MemberLifecycleRegistry members,
            TrackedMember peer,
            RandomGenerator random) {
        List<NodeState> nodes = new ArrayList<>(List.of(members.self, peer.node));
        int receiptBytes = peer.identity().wireLength() + FIXED_BYTES / 2;
        int left = members.config().maxDatagramBytes()
                - FIXED_BYTES
                - peer.identity().wireLength()
                - entryBytes(members.self)
                - entryBytes(peer.node);
        List<TrackedMember> all = members.inOrder();
        int start = random.nextInt(all.size());
        for (int i = 0; i < all.size() && left >= 0; i++) {
            TrackedMember member = all.get((start + i) % all.size());
            if (member.isInDigest() && !mayReceive(member.identity(), peer.identity())) {
                left -= entryBytes(member.node);
                if (left >= 0) {
                    nodes.add(member.node);
                }
            }
        }
        if (version == ProtocolVersion.V2) {
            // A digest with a bucket list, even an empty one, says nothing about the members that it omits.
            Digest digest = Digest.of(
                    nodes.stream().map(ControlKeyRequestDigestWriter::entryOf).toList());
            return writer.compactDigest(digest.with(new Buckets(List.of(), false)))
                    && writer.length() + receiptBytes <= members.config().maxDatagramBytes();
        }
        nodes.sort(Comparator.comparing(NodeState::identity));
        DigestImage image = new DigestImage();
        image.layout(nodes.stream().map(NodeState::identity).toList());
        for (int i = 0; i < nodes.size(); i++) {
            NodeState node = nodes.get(i);
            image.set(i, node.heartbeat(), node.lastGcVersion(), node.scannedVersion());
        }
        return writer.digest(image, receiptBytes);
    }

    private static boolean mayReceive(NodeIdentity member, NodeIdentity peer) {
        return member.gossipAddress().equals(peer.gossipAddress())
                && !IdentitySuccessionRule.hasTakenAddress(peer, member);
    }

    private static NodeDigest entryOf(NodeState node) {
        return new NodeDigest(node.identity(), node.heartbeat(), node.lastGcVersion(), node.scannedVersion());
    }

    private static int entryBytes(NodeState node) {
        return node.identity().wireLength() + NUMBERS_BYTES;
    }
}
