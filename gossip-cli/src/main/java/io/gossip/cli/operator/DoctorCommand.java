/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.cli.client.NodeClient;
import io.gossip.cli.console.RunException;
import io.gossip.cli.console.Streams;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.doctor.Evidence;
import io.gossip.cli.doctor.EvidenceCollector;
import io.gossip.cli.doctor.Examination;
import io.gossip.cli.doctor.Finding;
import io.gossip.cli.doctor.PortChecks;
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

/** {@code gossip doctor}: what is wrong with a node and its place in the cluster. */
@Command(
        name = "doctor",
        description = {
            "Look for what is wrong with the node asked, and print one line of advice for each finding. Asks the node, a"
                    + " few of its peers by HTTP, and sends SYNs by UDP to its advertised address, its seed nodes and those"
                    + " peers. Tests every port that live members announce.",
            "Exit status: 0 nothing is wrong, 1 something is, 2 wrong usage."
        })
public final class DoctorCommand extends OperatorCommand {
    private static final int SOMETHING_IS_WRONG = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(
            names = "--token-for-peers",
            description = "show the token to other members, too; they are asked where they say that they serve HTTP")
    boolean tokenForPeers;

    @Option(
            names = "--patience",
            paramLabel = "DURATION",
            description = "how long to wait for each of three datagrams to be answered (default: 500ms)")
    Duration patience = Duration.ofMillis(500);

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "the node's secrets, to try UDP where gossip is sealed")
    @Nullable
    Path secretFile;

    public DoctorCommand(Streams streams) {
        super(streams);
    }

    @Override
    int run(NodeClient node) {
        Evidence evidence = new EvidenceCollector(node, tokenForPeers, patience, secrets()).collect();
        List<Finding> findings = new ArrayList<>(Examination.of(evidence));
        findings.addAll(new PortChecks(node, patience).examine(evidence));
        findings.addAll(groupTrouble(node));
        boolean healthy = findings.stream().allMatch(finding -> finding.level() == Finding.Level.NOTE);
        if (json) {
            streams.line(json(findings, healthy));
        } else {
            findings.forEach(finding -> streams.line(line(finding)));
            if (healthy) {
                streams.line((findings.isEmpty() ? "" : "otherwise ") + "nothing is wrong with " + node.url());
            }
        }
        return healthy ? DONE : SOMETHING_IS_WRONG;
    }

    private static List<Finding> groupTrouble(NodeClient node) {
        try {
            JsonNode group = node.get("/api/v1/group", Map.of());
            return group.path("takes_part").asBoolean() && group.hasNonNull("trouble")
                    ? List.of(new Finding(
                            Finding.Level.PROBLEM,
                            "consistent data fails here: "
                                    + group.path("trouble").asText(),
                            "see gossip group status, and start the members that are missing"))
                    : List.of();
        } catch (RunException unanswered) {
            // Older nodes have no such route.
            return List.of();
        }
    }

    private List<SharedSecret> secrets() {
        try {
            return secretFile == null ? List.of() : SecretFile.read(secretFile).secrets();
        } catch (IOException | IllegalArgumentException unusable) {
            throw new RunException("--secret-file: " + unusable.getMessage(), unusable);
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
