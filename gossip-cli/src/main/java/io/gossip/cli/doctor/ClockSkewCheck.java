/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.doctor.DiagnosticEvidence.ClockOffset;

/**
 * Checks for clock skew between the examined member and its peers, allowing for the round-trip times. Generations are
 * start times, so a member that moves to a machine whose clock is behind may restart with a lower generation.
 */
final class ClockSkewCheck {
    private static final long CLOCK_TOLERANCE_MILLIS = 5_000;

    private ClockSkewCheck() {}

    static void run(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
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
}
