/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.MemberSecretsAnnouncement;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.doctor.DiagnosisReader;
import io.gossip.cli.doctor.DiagnosticCheckRunner;
import io.gossip.cli.doctor.DiagnosticEvidence;
import io.gossip.cli.doctor.EvidenceCollector;
import io.gossip.cli.doctor.OpenClusterCheck;
import io.gossip.cli.doctor.PortReachabilityChecks;
import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.transport.internal.security.CredentialEntries;
import io.gossip.transport.internal.security.SecretFile;
import io.gossip.transport.internal.security.SharedSecret;
import io.gossip.web.internal.diagnosis.Diagnosis;
import io.gossip.web.internal.diagnosis.Finding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
                    + " Prints each finding with advice, including those of the dashboard. Probes are sent from this machine, so"
                    + " run the command on the member's machine first.",
            "It examines up to 5 live peers, 3 dead members and 10 seed nodes, the ports of 32 live members, and 128"
                    + " offered ports. It tests IP fragmentation with datagrams of up to 9,500 bytes, and tolerates a"
                    + " clock skew of 5 s. A member that has never had a peer logs a harmless warning about the"
                    + " cluster id of a probe. Seed nodes that do not respond never get the token.",
            "Exit status: 0 healthy, 1 problems or warnings found, 2 usage error."
        })
public final class DoctorCommand extends AbstractHttpApiCommand {
    private static final int UNHEALTHY = 1;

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
            description = "The member's secret file (default: the secrets in GOSSIP_SECRET). Required for UDP probes if"
                    + " gossip is encrypted.")
    @Nullable
    Path secretFile;

    public DoctorCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        Diagnosis diagnosis = new DiagnosisReader(node).read();
        List<Finding> findings = new ArrayList<>(diagnosis.findings());
        Optional<String> role = Optional.empty();
        Optional<Finding> open = Optional.empty();
        if (diagnosis.isComplete()) {
            DiagnosticEvidence evidence = new EvidenceCollector(node, tokenForPeers, probeTimeout, secrets()).collect();
            findings.addAll(DiagnosticCheckRunner.of(evidence));
            findings.addAll(Finding.fold(new PortReachabilityChecks(node, probeTimeout).examine(evidence)));
            open = OpenClusterCheck.examine(
                    evidence.node().self(),
                    evidence.members(),
                    nodeId -> MemberSecretsAnnouncement.parse(MemberSecretsAnnouncement.fetch(node, nodeId)));
            open.ifPresent(findings::add);
            role = evidence.role();
            if (role.isPresent() && !json) {
                streams.line(TextTable.visible(evidence.node().self().nodeId() + " is a " + role.get()
                        + " member (live: " + evidence.live("data") + " data, " + evidence.live("lite") + " lite)"));
            }
        }
        findings.replaceAll(finding -> finding.withAdvice(connection.addTo(finding.advice())));
        findings.sort(Comparator.comparing(Finding::level).reversed());
        boolean healthy = findings.stream().allMatch(finding -> finding.level() == Finding.Level.NOTE);
        if (json) {
            streams.json(json(findings, healthy, role));
        } else {
            findings.forEach(this::print);
            if (healthy && open.isEmpty()) {
                streams.line((findings.isEmpty() ? "" : "otherwise ") + "nothing is wrong with " + node.url());
            }
        }
        return healthy ? DONE : UNHEALTHY;
    }

    private List<SharedSecret> secrets() {
        try {
            if (secretFile != null) {
                return SecretFile.read(secretFile).secrets();
            }
            CredentialEntries variable = CredentialEntries.of(CredentialVariable.SECRET, System.getenv());
            return variable == null ? List.of() : SecretFile.of(variable).secrets();
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandException((secretFile == null ? "" : "--secret-file: ") + unusable.getMessage(), unusable);
        }
    }

    private void print(Finding finding) {
        streams.line(TextTable.visible(finding.level().label() + ": " + finding.text()));
        streams.line(TextTable.visible("  advice: " + finding.advice()));
        finding.consequences().forEach(text -> streams.line(TextTable.visible("  effect: " + text)));
    }

    private static String json(List<Finding> findings, boolean healthy, Optional<String> role) {
        JsonObject result = JsonObject.of("healthy", healthy);
        role.ifPresent(known -> result.put("role", known));
        return result.put(
                        "findings",
                        new JsonArray(findings.stream().map(Finding::toJson).toList()))
                .encode();
    }
}
