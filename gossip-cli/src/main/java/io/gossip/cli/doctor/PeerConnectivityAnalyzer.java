/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.PeerReport;
import io.gossip.cli.doctor.DiagnosticEvidence.ProbeResult;
import io.gossip.cli.doctor.DiagnosticEvidence.Tcp;
import io.gossip.cli.doctor.DiagnosticEvidence.Udp;
import io.gossip.common.internal.status.Explanation;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.web.internal.diagnosis.Facts;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Finding;
import java.util.List;
import java.util.Optional;

/** Analyzes the collected evidence for connectivity problems between the examined member and its peers. */
final class PeerConnectivityAnalyzer {
    /** The UDP payload that fits the minimum MTU of IPv6, and therefore one packet on almost any network. */
    private static final int ONE_PACKET_BYTES = 1_232;

    private static final String SECRET_ADVICE =
            "give both members the same secrets in --secret-file, the same --plain and the same --cluster-id. To"
                    + " compare their secrets, run 'gossip secret status' against each of them";

    private PeerConnectivityAnalyzer() {}

    /** Checks that the peers list the examined member as live and with its current identity. */
    static void peerViews(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        List<PeerReport> live =
                evidence.peers().stream().filter(peer -> peer.member().isLive()).toList();
        live.stream()
                .filter(peer -> peer.error().isEmpty())
                .forEach(peer -> peerView(evidence.node().self(), peer, diagnosis));
        if (evidence.peers().stream().allMatch(peer -> peer.error().isPresent())) {
            live.stream()
                    .findFirst()
                    .ifPresent(first -> diagnosis.note(
                            "no peer could be queried for its view of this member. The request to "
                                    + name(first.member()) + " failed: "
                                    + first.error().orElse(""),
                            "run the doctor on a machine that can reach the peers' HTTP ports. If they require the"
                                    + " same token and you trust all members, add --token-for-peers. If their"
                                    + " certificates are not trusted, add --tls-trust FILE"));
        }
    }

    private static void peerView(NodeIdentity self, PeerReport peer, DiagnosticCheckRunner diagnosis) {
        String name = name(peer.member());
        GossipAddress theirs = peer.member().identity().gossipAddress();
        List<ListedMember> examinedMemberEntries = peer.examinedMemberEntries();
        Optional<ListedMember> same = examinedMemberEntries.stream()
                .filter(listed -> listed.identity().equals(self))
                .findFirst();
        if (same.isPresent()) {
            if (!same.get().isLive()) {
                diagnosis.problem(
                        name + " lists this member as " + same.get().state(),
                        "check that UDP between " + self.gossipAddress() + " and " + theirs
                                + " is allowed in both directions");
            }
        } else if (examinedMemberEntries.isEmpty()) {
            diagnosis.problem(
                    name + " does not list this member",
                    "if the member has just started, run the doctor again. Otherwise, allow UDP from "
                            + self.gossipAddress() + " to " + theirs);
        } else {
            NodeIdentity known = examinedMemberEntries.getLast().identity();
            // If the peer knows only an earlier generation, a still higher one would not reach it either.
            String remedy = Long.compareUnsigned(known.generation(), self.generation()) < 0
                    ? "allow UDP from " + self.gossipAddress() + " to " + theirs
                    : "restart it with a --generation above the one that " + name
                            + " knows, and check that no other process uses its --node-id";
            diagnosis.problem(
                    name + " knows this member as " + describe(known) + ", not as " + describe(self),
                    "if the member has just started, run the doctor again. Otherwise, " + remedy);
        }
    }

    private static String describe(NodeIdentity identity) {
        return "generation " + Long.toUnsignedString(identity.generation()) + " at " + identity.gossipAddress();
    }

    /** Checks that the seed nodes are reachable and belong to the same cluster. */
    static void seedNodes(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        String clusterId = evidence.node().clusterId();
        int tried = 0;
        int unresponsive = 0;
        for (GossipAddress seedNode : evidence.node().seedNodes()) {
            Optional<ProbeResult> probe = evidence.probe(seedNode);
            String mismatch = evidence.secretMismatches().get(seedNode);
            if (mismatch != null) {
                diagnosis.problem("seed node " + seedNode + " " + mismatch, SECRET_ADVICE);
            } else if (probe.isPresent()) {
                tried++;
                unresponsive += probe.get().udp() == Udp.RESPONDS ? 0 : 1;
                seedNode(clusterId, seedNode, probe.get(), diagnosis);
            }
        }
        Facts.Health health = evidence.node().health();
        if (!health.answered() && health.badClusterResponses() > 0) {
            diagnosis.problem(
                    "a peer that this member contacted belongs to a cluster other than '" + clusterId
                            + "' (the member's log has its address)",
                    "set the same --cluster-id on both members, or correct --seed");
        }
        if (evidence.secretMismatches().isEmpty()
                && tried > 0
                && unresponsive == tried
                && evidence.others().stream().noneMatch(ListedMember::isLive)) {
            diagnosis.problem(
                    "the member is isolated: none of its seed nodes is a reachable member of its cluster",
                    "follow the advice for each seed node. If none is running, start one, or set --seed to the gossip address of a running member");
        }
    }

    private static void seedNode(
            String clusterId, GossipAddress seedNode, ProbeResult probe, DiagnosticCheckRunner diagnosis) {
        if (probe.udp() == Udp.OTHER_CLUSTER) {
            diagnosis.problem(
                    "seed node " + seedNode + " belongs to a cluster other than '" + clusterId + "'",
                    "set the same --cluster-id on both members, or correct --seed");
        } else if (probe.udp() != Udp.RESPONDS && probe.tcp() == Tcp.CONNECTS) {
            diagnosis.problem(
                    "seed node " + seedNode + " responds to TCP but not UDP",
                    "allow UDP to this port, and check that --seed has the gossip port, which may differ"
                            + " from the HTTP port. Also check that both members have the same secret or none");
        } else if (probe.udp() != Udp.RESPONDS) {
            diagnosis.warning(
                    "seed node " + seedNode + " does not respond",
                    "start it, or remove it from --seed. If it is running, check that no firewall blocks"
                            + " its port, and that both members have the same --cluster-id, and the same secret or none."
                            + " The seed node's log says why it rejects datagrams");
        }
    }

    /** Checks whether UDP to a peer is blocked while TCP works. */
    static void reachability(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        for (PeerReport peer : evidence.peers()) {
            GossipAddress address = peer.member().identity().gossipAddress();
            String mismatch = evidence.secretMismatches().get(address);
            if (mismatch != null) {
                if (!evidence.node().seedNodes().contains(address)) {
                    diagnosis.problem(
                            peer.member().state() + " member " + name(peer.member()) + " " + mismatch, SECRET_ADVICE);
                }
                continue;
            }
            evidence.probe(address)
                    .filter(probe -> probe.tcp() == Tcp.CONNECTS)
                    .filter(probe -> probe.udp() == Udp.SILENT || probe.udp() == Udp.REFUSED)
                    .ifPresent(blocked -> diagnosis.problem(
                            peer.member().state() + " member " + name(peer.member())
                                    + " responds to TCP but not UDP at " + address,
                            "allow UDP to this port. If that member advertises a wrong address, correct its"
                                    + " --advertise-addr. Also check that both members have the same secret or none"));
        }
    }

    /** Checks whether the network drops datagrams of a size that the member may send. */
    static void fragments(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        String addresses = Finding.abbreviate(evidence.probes().entrySet().stream()
                .filter(probe -> probe.getValue().lostBytes() > 0)
                .map(probe -> probe.getKey().toString())
                .sorted()
                .toList());
        int bytes = evidence.probes().values().stream()
                .mapToInt(ProbeResult::lostBytes)
                .max()
                .orElse(0);
        if (bytes > 0) {
            diagnosis.problem(
                    "the network drops IP fragments: small datagrams reach " + addresses + ", but datagrams of about "
                            + bytes + " bytes do not",
                    "allow IP fragments in the firewalls between the members, or start all members with --max-datagram "
                            + (bytes > ONE_PACKET_BYTES ? ONE_PACKET_BYTES + " or " : "set to ")
                            + "the path MTU minus 48");
        }
    }

    private static String name(ListedMember member) {
        return Explanation.name(member.identity().nodeId());
    }
}
