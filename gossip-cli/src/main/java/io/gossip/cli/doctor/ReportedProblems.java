/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The problems that the examined member reports about itself, as findings.
 *
 * @param findings one for each problem, except those that other checks report in more detail
 * @param isLoopStopped whether the event loop of the node does not run, so that no other evidence can be collected
 */
public record ReportedProblems(List<Finding> findings, boolean isLoopStopped) {
    /** The doctor has checks of its own for these, which also work with members that do not list their problems. */
    private static final Set<String> EXAMINED = Set.of("displaced", "group_unavailable");

    public static ReportedProblems of(NodeHttpClient client) {
        return client.find("/api/v1/problems") // older releases do not have this route
                .map(ReportedProblems::of)
                .orElse(new ReportedProblems(List.of(), false));
    }

    static ReportedProblems of(JsonNode response) {
        List<Finding> findings = new ArrayList<>();
        boolean isLoopStopped = false;
        for (JsonNode problem : response.path("problems")) {
            String kind = problem.path("kind").asText();
            isLoopStopped |= kind.equals("loop_blocked") || kind.equals("loop_stopped");
            if (!EXAMINED.contains(kind)) {
                boolean isDown = problem.path("down").asBoolean();
                findings.add(new Finding(
                        isDown ? Finding.Level.PROBLEM : Finding.Level.NOTE,
                        "the member is " + (isDown ? "down (" : "degraded (") + kind + "): "
                                + problem.path("message").asText(),
                        "see " + kind + " in docs/operations/monitoring.md"));
            }
        }
        return new ReportedProblems(List.copyOf(findings), isLoopStopped);
    }
}
