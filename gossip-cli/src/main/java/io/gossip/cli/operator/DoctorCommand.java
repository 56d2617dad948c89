/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.doctor.DiagnosticCheckRunner;
import io.gossip.cli.doctor.DiagnosticEvidence;
import io.gossip.cli.doctor.EvidenceCollector;
import io.gossip.cli.doctor.Finding;
import io.gossip.cli.doctor.PortReachabilityChecks;
import io.gossip.cli.doctor.ReportedProblems;
import io.gossip.transport.internal.security.SecretFile;
import io.gossip.transport.internal.security.SharedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gossip doctor}: diagnoses problems with a member and its network. */
@Command(
        name = "doctor",
        description = {
            "Diagnose problems with a member and its network.",
            "Queries the member and some of its peers over HTTP, sends UDP probes to its advertised"
                    + " address, its seed nodes and its peers, and tests the ports that live members announce."
                    + " Prints one line with advice for each finding. Probes are sent from this machine, so"
                    + " run the command on the member's machine first.",
            "Exit status: 0 healthy, 1 problems or warnings found, 2 usage error."
        })
public final class DoctorCommand extends AbstractHttpApiCommand {
    private static final int UNHEALTHY = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(
            names = "--token-for-peers",
            description = "Also send the token to other members, at the HTTP addresses that they advertise. Use"
                    + " this only if you trust all members.")
    boolean tokenForPeers;

    @Option(
            names = {"--probe-timeout", "--patience"},
            paramLabel = "DURATION",
            description = "Timeout of each probe. A UDP probe is sent up to three times (default: 500ms).")
    Duration probeTimeout = Duration.ofMillis(500);

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "The member's secret file. Required for UDP probes if gossip is encrypted.")
    @Nullable
    Path secretFile;

    public DoctorCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        ReportedProblems reported = ReportedProblems.of(node);
        List<Finding> findings = new ArrayList<>(reported.findings());
        if (!reported.isLoopStopped()) {
            DiagnosticEvidence evidence = new EvidenceCollector(node, tokenForPeers, probeTimeout, secrets()).collect();
            findings.addAll(DiagnosticCheckRunner.of(evidence));
            findings.addAll(new PortReachabilityChecks(node, probeTimeout).examine(evidence));
            findings.addAll(groupFindings(node));
        }
        boolean healthy = findings.stream().allMatch(finding -> finding.level() == Finding.Level.NOTE);
        if (json) {
            streams.json(json(findings, healthy));
        } else {
            findings.forEach(finding -> streams.line(line(finding)));
            if (healthy) {
                streams.line((findings.isEmpty() ? "" : "otherwise ") + "nothing is wrong with " + node.url());
            }
        }
        return healthy ? DONE : UNHEALTHY;
    }

    private static List<Finding> groupFindings(NodeHttpClient node) {
        try {
            JsonNode group = node.get("/api/v1/group", Map.of());
            return group.path("takes_part").asBoolean() && group.hasNonNull("trouble")
                    ? List.of(new Finding(
                            Finding.Level.PROBLEM,
                            "consistent data is unavailable on this member: "
                                    + group.path("trouble").asText(),
                            "run 'gossip group status' to list the voters, start the members that are down,"
                                    + " and check that all can reach each other's peer port. Use"
                                    + " 'gossip group restart --node ID' only if the cluster has two groups or the lost"
                                    + " voters have stopped for good, because it can lose recent writes"))
                    : List.of();
        } catch (CommandException unanswered) {
            // Older releases do not have this route.
            return List.of();
        }
    }

    private List<SharedSecret> secrets() {
        try {
            return secretFile == null ? List.of() : SecretFile.read(secretFile).secrets();
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandException("--secret-file: " + unusable.getMessage(), unusable);
        }
    }

    private static String line(Finding finding) {
        return TextTable.visible(level(finding) + ": " + finding.text() + ". Advice: " + finding.advice());
    }

    private static String level(Finding finding) {
        return finding.level().name().toLowerCase(Locale.ROOT);
    }

    private static String json(List<Finding> findings, boolean healthy) {
        ObjectNode result = JSON.createObjectNode().put("healthy", healthy);
        ArrayNode list = result.putArray("findings");
        for (Finding finding : findings) {
            list.addObject()
                    .put("level", level(finding))
                    .put("text", finding.text())
                    .put("advice", finding.advice());
        }
        return result.toString();
    }
}
