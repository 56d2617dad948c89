/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.web.internal.diagnosis.Facts.DigestSize;
import io.gossip.web.internal.diagnosis.Facts.Health;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The immutable data that the doctor has collected.
 *
 * @param node the examined member's report about itself
 * @param members its member list, including itself
 * @param peers the members that were queried over HTTP
 * @param probes the results of probes from the doctor's machine, by gossip address
 * @param verificationFailures the reasons that members' state failed signature verification, by node id
 * @param secretMismatches how the secrets of seed nodes and peers differ from the member's, by gossip address
 */
public record DiagnosticEvidence(
        NodeReport node,
        List<ListedMember> members,
        List<PeerReport> peers,
        Map<GossipAddress, ProbeResult> probes,
        Map<String, String> verificationFailures,
        Map<GossipAddress, String> secretMismatches) {
    public DiagnosticEvidence {
        members = List.copyOf(members);
        peers = List.copyOf(peers);
        probes = Map.copyOf(probes);
        verificationFailures = Map.copyOf(verificationFailures);
        secretMismatches = Map.copyOf(secretMismatches);
    }

    DiagnosticEvidence(
            NodeReport node,
            List<ListedMember> members,
            List<PeerReport> peers,
            Map<GossipAddress, ProbeResult> probes,
            Map<String, String> verificationFailures) {
        this(node, members, peers, probes, verificationFailures, Map.of());
    }

    /**
     * A member's report about itself.
     *
     * @param self its identity
     * @param clusterId its cluster id
     * @param clock the offset of its clock from the doctor's
     * @param protocolVersion the version with which it starts handshakes, {@code v0} to {@code v2}
     * @param seedNodes the addresses of its seed nodes
     * @param digest the size of its digest
     * @param health its health
     */
    public record NodeReport(
            NodeIdentity self,
            String clusterId,
            ClockOffset clock,
            String protocolVersion,
            List<GossipAddress> seedNodes,
            DigestSize digest,
            Health health) {
        public NodeReport {
            seedNodes = List.copyOf(seedNodes);
        }
    }

    /**
     * The offset of a remote clock, measured over the network.
     *
     * @param aheadMillis how far it is ahead of the doctor's clock at the midpoint of the request
     * @param uncertaintyMillis half of the round-trip time
     */
    public record ClockOffset(long aheadMillis, long uncertaintyMillis) {}

    /**
     * The result of querying a peer over HTTP.
     *
     * @param member the peer
     * @param error the reason that the query failed; empty if it succeeded
     * @param node the peer's report about itself
     * @param examinedMemberEntries the peer's list entries for the examined member, one per generation
     */
    public record PeerReport(
            ListedMember member,
            Optional<String> error,
            Optional<NodeReport> node,
            List<ListedMember> examinedMemberEntries) {
        public PeerReport {
            examinedMemberEntries = List.copyOf(examinedMemberEntries);
        }
    }

    /**
     * The result of probing one gossip address.
     *
     * @param udp the result of sending a SYN
     * @param tcp the result of connecting to its owner's HTTP address, or else to the address itself
     * @param lostBytes the size of datagrams that were lost while small ones arrived, or 0
     */
    public record ProbeResult(Udp udp, Tcp tcp, int lostBytes) {
        ProbeResult(Udp udp, Tcp tcp) {
            this(udp, tcp, 0);
        }
    }

    /** The result of sending a SYN. */
    public enum Udp {
        /** A member of the cluster responded. */
        RESPONDS,
        /** A member of another cluster responded. */
        OTHER_CLUSTER,
        /** The host reported that the port is closed. */
        REFUSED,
        /** There was no response. */
        SILENT,
        /** No SYN was sent, because gossip is encrypted and the doctor has no secret. */
        ENCRYPTED
    }

    /** The result of a TCP connection attempt. */
    public enum Tcp {
        /** The connection was established. */
        CONNECTS,
        /** The host reported that the port is closed. */
        REFUSED,
        /** There was no response. */
        SILENT
    }

    /** Returns all listed members except the examined one. */
    List<ListedMember> others() {
        return members.stream()
                .filter(member -> !member.identity().equals(node.self()))
                .toList();
    }

    /** Returns the result for an address, if it was probed. */
    Optional<ProbeResult> probe(GossipAddress address) {
        return Optional.ofNullable(probes.get(address));
    }

    /** {@return the role of the examined member, if it has one} */
    public Optional<String> role() {
        return members.stream()
                .filter(member -> member.identity().equals(node.self()))
                .findFirst()
                .flatMap(ListedMember::role);
    }

    /** {@return the number of live members with a role} */
    public long live(String role) {
        return members.stream()
                .filter(member -> member.isLive() && member.role().equals(Optional.of(role)))
                .count();
    }
}
