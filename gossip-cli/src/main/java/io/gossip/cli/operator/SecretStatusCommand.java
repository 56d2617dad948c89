/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.cli.client.MemberSecretsAnnouncement;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import io.gossip.cli.operator.SecretRotationPlanner.MemberSecrets;
import io.gossip.cli.operator.SecretRotationPlanner.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code gossip secret status}: shows the secrets of each member and the rotation steps that are safe. */
@Command(
        name = "status",
        description = "Show the secrets with which each live member encrypts and decrypts datagrams, and which"
                + " rotation steps are safe now.")
public final class SecretStatusCommand extends AbstractHttpApiCommand {
    private static final ObjectMapper JSON = new ObjectMapper();

    public SecretStatusCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        List<MemberSecrets> holders = new ArrayList<>();
        List<MemberSecrets> unknown = new ArrayList<>();
        List<String> unverified = node.get("/api/v1/vitals", Map.of()).findParents("not_believed").stream()
                .map(member -> member.findPath("node_id").asText())
                .toList();
        for (JsonNode member :
                node.get("/api/v1/members", Map.of("state", "live")).path("members")) {
            String name = member.path("id").path("node_id").asText();
            MemberSecrets holder = MemberSecrets.of(name, MemberSecretsAnnouncement.fetch(node, name));
            holders.add(holder);
            if (unverified.contains(name) || member.path("max_version").asText().equals("0")) {
                unknown.add(holder);
            }
        }
        List<MemberSecrets> known =
                holders.stream().filter(holder -> !unknown.contains(holder)).toList();
        List<Step> steps = SecretRotationPlanner.markUnsafeIfUnknown(SecretRotationPlanner.next(known), unknown);
        if (json) {
            streams.json(json(holders, steps));
        } else {
            streams.print(table(holders, unknown) + (steps.isEmpty() ? "" : "\n" + next(steps)));
        }
        return DONE;
    }

    private static String table(List<MemberSecrets> holders, List<MemberSecrets> unknown) {
        TextTable table = new TextTable("NODE", "ENCRYPTS WITH", "ALSO DECRYPTS", "PLAIN DATAGRAMS");
        for (MemberSecrets holder : holders) {
            if (unknown.contains(holder)) {
                table.row(holder.name(), "?", "?", "?");
            } else {
                table.row(holder.name(), shown(holder.encrypting()), shown(holder.others()), holder.plain());
            }
        }
        return table.toString();
    }

    private static String shown(List<String> secrets) {
        return secrets.isEmpty() ? "-" : String.join(" ", secrets);
    }

    private static String next(List<Step> steps) {
        TextTable table = new TextTable("NEXT STEP", "", "");
        steps.forEach(step -> table.row(step.action(), step.isSafe() ? "safe" : "not safe", step.why()));
        return table.toString();
    }

    private static String json(List<MemberSecrets> holders, List<Step> steps) {
        ObjectNode result = JSON.createObjectNode();
        ArrayNode members = result.putArray("members");
        for (MemberSecrets holder : holders) {
            ObjectNode member = members.addObject().put("node_id", holder.name());
            holder.secrets().forEach(member.putArray("secrets")::add);
            member.put("plain", holder.plain());
        }
        ArrayNode next = result.putArray("steps");
        steps.forEach(step -> next.addObject()
                .put("step", step.action())
                .put("safe", step.isSafe())
                .put("why", step.why()));
        return result.toString();
    }
}
