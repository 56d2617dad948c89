/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Runs the checks on the evidence and collects their findings. Missing evidence does not cause a finding. */
public final class DiagnosticCheckRunner {
    private static final List<BiConsumer<DiagnosticEvidence, DiagnosticCheckRunner>> CHECKS = List.of(
            ExaminedNodeChecks::health,
            ExaminedNodeChecks::addressKind,
            ExaminedNodeChecks::ownAddress,
            PeerConnectivityAnalyzer::peerViews,
            PeerConnectivityAnalyzer::seedNodes,
            PeerConnectivityAnalyzer::reachability,
            PeerConnectivityAnalyzer::fragments,
            MemberStateSignatureCheck::run,
            ExaminedNodeChecks::duplicates,
            ClockSkewCheck::run,
            ExaminedNodeChecks::digest,
            ProtocolVersionCheck::run,
            ExaminedNodeChecks::deadMembers);

    private final List<Finding> findings = new ArrayList<>();

    private DiagnosticCheckRunner() {}

    /** {@return the findings, in the order of the checks} */
    public static List<Finding> of(DiagnosticEvidence evidence) {
        DiagnosticCheckRunner diagnosis = new DiagnosticCheckRunner();
        CHECKS.forEach(check -> check.accept(evidence, diagnosis));
        return diagnosis.findings;
    }

    void note(String text, String advice) {
        findings.add(new Finding(Level.NOTE, text, advice));
    }

    void warning(String text, String advice) {
        findings.add(new Finding(Level.WARNING, text, advice));
    }

    void problem(String text, String advice) {
        findings.add(new Finding(Level.PROBLEM, text, advice));
    }
}
