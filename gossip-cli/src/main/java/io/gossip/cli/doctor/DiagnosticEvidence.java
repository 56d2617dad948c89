/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
     * The size of a member's digest.
     *
     * @param bytes the size in bytes
     * @param limit the maximum datagram size in bytes
     * @param partial the number of messages sent so far with a partial digest
     */
    public record DigestSize(int bytes, int limit, long partial) {}

    /**
     * The health of a member.
     *
     * @param socketState the state of its UDP socket, normally {@code open}
     * @param socketError the socket's latest error
     * @param ready whether it is ready
     * @param readiness the reason that it is or is not ready
     * @param answered whether any peer has ever responded to it
     * @param superseded whether a live member has the same node id and a higher generation
     * @param badClusterResponses the number of responses that rejected its cluster id
     * @param storeError the reason that its keys cannot be persisted; empty if persistence works or is disabled
     */
    public record Health(
            String socketState,
            Optional<String> socketError,
            boolean ready,
            String readiness,
            boolean answered,
            boolean superseded,
            long badClusterResponses,
            Optional<String> storeError) {}

    /**
     * An entry of a member list.
     *
     * @param identity the member's identity
     * @param state {@code live}, {@code dead} or {@code left}
     * @param since when the owner of the list observed that state; empty if not reported
     * @param http the member's advertised HTTP address
     * @param protocolVersions the protocol versions that it supports; empty if it announces none
     */
    public record ListedMember(
            NodeIdentity identity,
            String state,
            Optional<Instant> since,
            Optional<String> http,
            Optional<Set<String>> protocolVersions) {
        /** {@return whether the member is live} */
        public boolean isLive() {
            return state.equals("live");
        }
    }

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
}
