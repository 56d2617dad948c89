/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.Tcp;
import io.gossip.core.identity.GossipAddress;

/** Checks of the examined member's advertised address. */
final class ExaminedNodeChecks {
    private ExaminedNodeChecks() {}

    /** Checks that members on other machines can use the advertised address. */
    static void addressKind(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        GossipAddress own = evidence.node().self().gossipAddress();
        if (own.isWildcard() || own.isGroup() || own.port() == 0) {
            diagnosis.problem(
                    "the advertised address " + own + " is a wildcard, multicast or broadcast address, or has port 0",
                    "set --advertise-addr to the HOST:PORT at which the other members reach this member");
            return;
        }
        boolean isForRemote = evidence.others().stream()
                        .anyMatch(member -> !member.identity().gossipAddress().isLoopback())
                || evidence.node().seedNodes().stream().anyMatch(address -> !address.isLoopback());
        if (own.isLoopback() && isForRemote) {
            diagnosis.problem(
                    "the member advertises the loopback address " + own + " to members on other machines",
                    "set --gossip-addr to a HOST:PORT of the member's machine that the other members can reach, and"
                            + " remove or correct --advertise-addr if it is set");
        }
    }

    /** Checks that the advertised address responds. */
    static void ownAddress(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
        GossipAddress own = evidence.node().self().gossipAddress();
        evidence.probe(own).ifPresent(probe -> {
            switch (probe.udp()) {
                case RESPONDS -> {}
                case ENCRYPTED ->
                    diagnosis.note(
                            "gossip is encrypted, so UDP ports were not probed and Rust members cannot join",
                            "nothing needs to be fixed. To probe the ports, pass the member's secret file to the"
                                    + " doctor with --secret-file");
                case OTHER_CLUSTER ->
                    diagnosis.problem(
                            "a member of another cluster responds at the advertised address " + own,
                            "set --advertise-addr to the address at which other members reach this member's"
                                    + " --gossip-addr");
                case REFUSED ->
                    diagnosis.problem(
                            "nothing is listening at the advertised address " + own + " (UDP)",
                            "set --advertise-addr to the address at which other members reach --gossip-addr. Behind"
                                    + " NAT, forward this UDP port");
                case SILENT -> {
                    if (probe.tcp() == Tcp.SILENT) {
                        diagnosis.problem(
                                "the advertised address " + own + " responds to neither UDP nor TCP",
                                "run the doctor from the members' network. If the result is the same, allow UDP to this"
                                        + " port in firewalls, or set --advertise-addr to the member's gossip address");
                    } else {
                        diagnosis.problem(
                                "the advertised address " + own
                                        + " does not respond to UDP, although its machine is reachable over TCP",
                                "allow UDP to this port in firewalls and security groups, or set --advertise-addr to the"
                                        + " member's gossip address");
                    }
                }
            }
        });
    }
}
