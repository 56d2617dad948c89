/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.doctor.DiagnosticEvidence.NodeReport;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.group.SingletonStatus;
import io.gossip.web.internal.diagnosis.Commands;
import io.gossip.web.internal.diagnosis.Diagnosis;
import io.gossip.web.internal.diagnosis.Facts;
import io.gossip.web.internal.diagnosis.Facts.Usage;
import io.gossip.web.internal.diagnosis.Finding;
import io.gossip.web.internal.diagnosis.Finding.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a member's diagnosis. For a release that serves none, it applies the same rules to the routes that the release has. */
public final class DiagnosisReader {
    private final NodeHttpClient client;
    private final String url;

    public DiagnosisReader(NodeHttpClient client) {
        this.client = client;
        url = client.url().toString();
    }

    public Diagnosis read() {
        return client.find("/api/v1/findings", Map.of("url", url))
                .map(json -> new Diagnosis(
                        list(json.path("findings"), DiagnosisReader::finding),
                        json.path("down").asBoolean(),
                        json.path("complete").asBoolean()))
                .orElseGet(this::derive);
    }

    /** {@return a message of the member, with the restart that it suggests addressed as in a finding} */
    public String addressRestart(String message) {
        if (!message.contains(Commands.RESTART)) {
            return message;
        }
        try {
            HttpEvidenceReader reader = new HttpEvidenceReader(client);
            return TextTable.visible(Commands.addressRestart(
                    message, group(optional("group")), reader.node().self(), reader.members(Map.of()), url));
        } catch (CommandException unanswered) {
            return message; // it matters more than this failure
        }
    }

    /** {@return the addresses of the live voters that advice may name, or none if the member does not tell them} */
    public List<String> voterUrls() {
        try {
            return Commands.voterUrls(group(optional("group")), new HttpEvidenceReader(client).members(Map.of()), url);
        } catch (CommandException unanswered) {
            return List.of();
        }
    }

    private static Finding finding(JsonNode json) {
        Level level = Stream.of(Level.values())
                .filter(known -> known.label().equals(json.path("level").asText()))
                .findFirst()
                .orElse(Level.PROBLEM);
        return new Finding(
                json.path("kind").asText(),
                level,
                json.path("text").asText(),
                json.path("advice").asText(),
                texts(json.path("consequences")));
    }

    private Diagnosis derive() {
        // Release 0.3 lists its problems only with the maps.
        JsonNode listed = client.find("/api/v1/problems").orElseGet(() -> optional("maps"));
        List<Problem> problems = list(listed.path("problems"), this::problem);
        return Diagnosis.of(problems, Diagnosis.hasFacts(problems) ? Optional.of(facts()) : Optional.empty(), url);
    }

    private Problem problem(JsonNode json) {
        String label = json.path("kind").asText();
        Kind kind = Stream.of(Kind.values())
                .filter(known -> known.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new CommandException("the member at " + url + " reports the unknown problem " + label
                        + ". Use the doctor of that member's release"));
        return new Problem(kind, json.path("message").asText());
    }

    private Facts facts() {
        HttpEvidenceReader reader = new HttpEvidenceReader(client);
        NodeReport node = reader.node();
        Optional<GroupStatus> group = Optional.of(optional("group"))
                .filter(json -> json.path("takes_part").asBoolean())
                .map(DiagnosisReader::group);
        Facts.Data data = new Facts.Data(
                group,
                List.of(),
                list(optional("singletons").path("singletons"), DiagnosisReader::singleton),
                usage(optional("maps")),
                group.isPresent() && group.get().trouble() == null ? consistentUsage() : Usage.NONE,
                Usage.NONE,
                0);
        return new Facts(
                node.self(),
                node.health(),
                node.protocolVersion(),
                node.digest(),
                reader.members(Map.of("state", "all")),
                reader.verificationFailures(),
                Map.of(),
                Map.of(),
                data);
    }

    private Usage consistentUsage() {
        try {
            return usage(optional("consistent"));
        } catch (CommandException unanswered) {
            return Usage.UNKNOWN;
        }
    }

    private JsonNode optional(String resource) {
        return client.find("/api/v1/" + resource).orElse(MissingNode.getInstance());
    }

    private static GroupStatus group(JsonNode json) {
        return new GroupStatus(
                json.path("group").textValue(),
                json.path("leader").textValue(),
                texts(json.path("voters")),
                json.path("votes").asBoolean(),
                json.path("split").asBoolean(),
                json.path("refused").asLong(),
                json.path("trouble").textValue(),
                texts(json.path("warnings")));
    }

    private static SingletonStatus singleton(JsonNode json) {
        return new SingletonStatus(
                json.path("name").asText(),
                json.path("owner").textValue(),
                json.path("token").asLong(),
                texts(json.path("candidates")),
                texts(json.path("failed")));
    }

    private static Usage usage(JsonNode json) {
        return new Usage(json.path("bytes").asLong(), json.path("limit_bytes").asLong());
    }

    private static List<String> texts(JsonNode array) {
        return list(array, JsonNode::asText);
    }

    private static <T> List<T> list(JsonNode array, Function<JsonNode, T> read) {
        return StreamSupport.stream(array.spliterator(), false).map(read).toList();
    }
}
