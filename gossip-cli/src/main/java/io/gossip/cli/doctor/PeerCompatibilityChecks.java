/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.ClockOffset;
import io.gossip.cli.doctor.DiagnosticEvidence.ListedMember;
import io.gossip.cli.doctor.DiagnosticEvidence.PeerReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that the examined member and its peers agree on signers, the time and the protocol version. */
final class PeerCompatibilityChecks {
    private static final long CLOCK_TOLERANCE_MILLIS = 5_000;

    private PeerCompatibilityChecks() {}

    /** Reports members whose state failed signature verification, with one finding per reason. */
    static void signatures(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        Map<String, List<String>> byReason = new TreeMap<>();
        new TreeMap<>(evidence.verificationFailures())
                .forEach((nodeId, why) -> byReason.computeIfAbsent(why, first -> new ArrayList<>())
                        .add(nodeId));
        byReason.forEach((why, nodeIds) -> diagnosis.problem(
                "the state of " + Finding.abbreviate(nodeIds) + " failed signature verification: " + why,
                "if you trust that member, give it an --identity-key and this member's --signature-form, and"
                        + " add its public key to this member's --trusted-signer. If all of that is set,"
                        + " restart that member"));
    }

    /**
     * Checks for clock skew, allowing for the round-trip times. Generations are start times, so a member that moves to
     * a machine whose clock is behind may restart with a lower generation.
     */
    static void clocks(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        ClockOffset own = evidence.node().clock();
        evidence.peers().stream().flatMap(peer -> peer.node().stream()).forEach(node -> {
            long difference = own.aheadMillis() - node.clock().aheadMillis();
            long uncertainty = own.uncertaintyMillis() + node.clock().uncertaintyMillis();
            if (Math.abs(difference) > CLOCK_TOLERANCE_MILLIS + uncertainty) {
                diagnosis.warning(
                        "the clock of this member is " + Math.abs(difference) / 1_000 + " s "
                                + (difference > 0 ? "ahead of" : "behind") + " that of "
                                + node.self().nodeId(),
                        "synchronize both clocks with NTP. Otherwise, a member that moves to the machine whose clock"
                                + " is behind may restart with a lower generation than before");
            }
        });
    }

    /** Checks that all members support the examined member's protocol version, and that the peers use the same one. */
    static void protocols(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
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
