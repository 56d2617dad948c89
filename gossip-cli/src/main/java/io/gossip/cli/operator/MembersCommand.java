/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.time.Duration;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gossip members}: prints the member list of the contacted member. */
@Command(name = "members", description = "List the live members, as the contacted member sees them.")
public final class MembersCommand extends AbstractHttpApiCommand {
    private static final String PATH = "/api/v1/members";
    private static final Duration WAIT = Duration.ofSeconds(30);

    @Option(names = "--all", description = "Include members that are dead or have left.")
    boolean all;

    @Option(names = "--service", paramLabel = "NAME", description = "List only members that offer this service.")
    @Nullable
    String service;

    @Option(names = "--watch", description = "Print the list again after each change, until interrupted.")
    boolean watch;

    public MembersCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        Map<String, String> parameters = parameters("state", all ? "all" : "live");
        if (service != null) {
            parameters.put("service", service);
        }
        return watch ? watch(node, parameters) : list(node, parameters);
    }

    private int list(NodeHttpClient node, Map<String, String> parameters) {
        return node.await(PATH, parameters, "", Duration.ZERO)
                .map(response -> show(response, table(response.json())))
                .orElse(DONE);
    }

    // The ETag also changes when a key changes, so the list is printed only if it differs from the previous one.
    private int watch(NodeHttpClient node, Map<String, String> parameters) {
        parameters.put("wait", WAIT.toSeconds() + "s");
        String[] known = {"", ""};
        return new WatchModeRetryLoop(streams)
                .run(() -> node.await(PATH, parameters, known[0], WAIT).ifPresent(response -> {
                    known[0] = response.tag();
                    String shown = json ? response.json().path("members").toString() : table(response.json());
                    if (!shown.equals(known[1])) {
                        String gap = json || known[1].isEmpty() ? "" : "\n";
                        known[1] = shown;
                        streams.print(gap);
                        show(response, shown);
                    }
                }));
    }

    private static String table(JsonNode response) {
        // The zone and the role come last, and only if there are any, so that scripts find the other columns where they
        // were.
        boolean hasZones = response.path("members").findValue("zone") != null;
        boolean hasRoles = response.path("members").findValue("role") != null;
        String[] headings = {
            "NODE",
            "STATE",
            "GENERATION",
            "ADDRESS",
            "SERVICE",
            "KEYS",
            "HTTP",
            hasZones ? "ZONE" : "",
            hasRoles ? "ROLE" : ""
        };
        TextTable table = new TextTable(headings);
        for (JsonNode member : response.path("members")) {
            JsonNode id = member.path("id");
            table.row(
                    id.path("node_id").asText(),
                    member.path("paused").asBoolean()
                            ? "paused"
                            : member.path("state").asText(),
                    id.path("generation_id").asText(),
                    id.path("gossip_advertise_addr").asText(),
                    services(member),
                    member.path("keys").asText(),
                    member.path("http").asText("-"),
                    hasZones ? member.path("zone").asText("-") : "",
                    hasRoles ? member.path("role").asText("-") : "");
        }
        return table.toString();
    }

    /** The registered service comes first, with its shard. */
    private static String services(JsonNode member) {
        JsonNode registered = member.path("service");
        String type = registered.path("type").textValue();
        StringJoiner names = new StringJoiner(",").setEmptyValue("-");
        if (type != null) {
            names.add(
                    registered.path("sharded").asBoolean()
                            ? type + "/" + registered.path("shard").asText()
                            : type);
        }
        member.path("offers")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> !name.equals(type))
                .forEach(names::add);
        return names.toString();
    }
}
