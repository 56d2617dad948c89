/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.PeerReport;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Finding;
import java.util.stream.Stream;

/** Checks that all members support the examined member's protocol version, and that the peers use the same one. */
final class ProtocolVersionCheck {
    private ProtocolVersionCheck() {}

    static void run(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        String own = evidence.node().protocolVersion();
        String incompatible = names(evidence.others().stream()
                .filter(ListedMember::isLive)
                .filter(member -> member.protocolVersions()
                        .filter(versions -> !versions.contains(own))
                        .isPresent()));
        if (!incompatible.isEmpty()) {
            diagnosis.problem(
                    "this member starts handshakes with protocol " + own + ", which " + incompatible + " cannot read",
                    "set --protocol auto on this member, which uses the best version that each peer supports");
        }
        String different = names(evidence.peers().stream()
                .filter(peer -> peer.member().isLive())
                .filter(peer -> peer.node()
                        .filter(node -> !node.protocolVersion().equals(own))
                        .isPresent())
                .map(PeerReport::member));
        if (!different.isEmpty()) {
            diagnosis.note(
                    "this member starts handshakes with protocol " + own + ", which differs from that of " + different,
                    "no action is needed, because mixed protocol versions work. After an upgrade, set --protocol auto"
                            + " on all members");
        }
    }

    /** Lists the first three node ids, or returns an empty string if there are none. */
    private static String names(Stream<ListedMember> members) {
        return Finding.abbreviate(
                members.map(member -> member.identity().nodeId()).toList());
    }
}
