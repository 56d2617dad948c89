/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.web.internal.diagnosis.Finding;
import io.gossip.web.internal.diagnosis.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Runs the checks of the network and the peers, which a member cannot make itself. Missing evidence does not cause a finding. */
public final class DiagnosticCheckRunner {
    private static final List<BiConsumer<DiagnosticEvidence, DiagnosticCheckRunner>> CHECKS = List.of(
            ExaminedNodeChecks::addressKind,
            ExaminedNodeChecks::ownAddress,
            PeerConnectivityAnalyzer::peerViews,
            PeerConnectivityAnalyzer::seedNodes,
            PeerConnectivityAnalyzer::reachability,
            PeerConnectivityAnalyzer::fragments,
            ClockSkewCheck::run,
            ProtocolVersionCheck::run);

    private final List<Finding> findings = new ArrayList<>();

    private DiagnosticCheckRunner() {}

    /** {@return the findings, in the order of the checks} */
    public static List<Finding> of(DiagnosticEvidence evidence) {
        DiagnosticCheckRunner diagnosis = new DiagnosticCheckRunner();
        CHECKS.forEach(check -> check.accept(evidence, diagnosis));
        return diagnosis.findings;
    }

    void note(String text, String advice) {
        findings.add(new Finding("network", Level.NOTE, text, advice));
    }

    void warning(String text, String advice) {
        findings.add(new Finding("network", Level.WARNING, text, advice));
    }

    void problem(String text, String advice) {
        findings.add(new Finding("network", Level.PROBLEM, text, advice));
    }
}
