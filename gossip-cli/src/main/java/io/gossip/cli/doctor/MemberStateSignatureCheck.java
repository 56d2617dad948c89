/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports members whose state failed signature verification, with one finding per reason. */
final class MemberStateSignatureCheck {
    private MemberStateSignatureCheck() {}

    static void run(DiagnosticEvidence evidence, DiagnosticCheckRunner diagnosis) {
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
}
