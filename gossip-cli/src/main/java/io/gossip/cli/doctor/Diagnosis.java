/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Runs the checks on the evidence and collects their findings. Missing evidence does not cause a finding. */
public final class Diagnosis {
    private static final List<BiConsumer<Evidence, Diagnosis>> CHECKS = List.of(
            NodeChecks::health,
            NodeChecks::addressKind,
            NodeChecks::ownAddress,
            PeerChecks::peerViews,
            PeerChecks::seedNodes,
            PeerChecks::reachability,
            PeerChecks::fragments,
            PeerChecks::signatures,
            NodeChecks::duplicates,
            PeerChecks::clocks,
            NodeChecks::digest,
            PeerChecks::protocols,
            NodeChecks::deadMembers);

    private final List<Finding> findings = new ArrayList<>();

    private Diagnosis() {}

    /** {@return the findings, in the order of the checks} */
    public static List<Finding> of(Evidence evidence) {
        Diagnosis diagnosis = new Diagnosis();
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
