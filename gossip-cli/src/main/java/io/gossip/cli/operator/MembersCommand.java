/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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
        return watch ? watch(node, parameters) : list(node, parameters);
    }

    private int list(NodeHttpClient node, Map<String, String> parameters) {
        return node.await(PATH, parameters, "", Duration.ZERO)
                .map(response -> selected(node, response))
                .map(response -> show(response, table(response.json())))
                .orElse(DONE);
    }

    // The ETag also changes when a key changes, so the list is printed only if it differs from the previous one.
    private int watch(NodeHttpClient node, Map<String, String> parameters) {
        parameters.put("wait", WAIT.toSeconds() + "s");
        String[] known = {"", ""};
        return new WatchModeRetryLoop(streams)
                .run(() -> node.await(PATH, parameters, known[0], WAIT).ifPresent(latest -> {
                    NodeHttpClient.Response response = selected(node, latest);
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

    /** Applies {@code --service}. The filter of the route knows only the registered service of each member. */
    private NodeHttpClient.Response selected(NodeHttpClient node, NodeHttpClient.Response response) {
        String name = service;
        if (name == null || !(response.json().path("members") instanceof ArrayNode members)) {
            return response;
        }
        Set<JsonNode> offering = offering(node, name);
        members.removeIf(member -> !offering.contains(member.path("id"))
                && !name.equals(member.path("service").path("type").textValue()));
        return new NodeHttpClient.Response(response.tag(), response.json().toString(), response.json());
    }

    /** A member lists the members before it lists offers, which takes a complete view. */
    private Set<JsonNode> offering(NodeHttpClient node, String name) {
        try {
            return node.get(ServicesCommand.OFFERS, Map.of("service", name))
                    .path("offers")
                    .valueStream()
                    .map(offer -> offer.path("id"))
                    .collect(Collectors.toSet());
        } catch (CommandException unavailable) {
            streams.printError("only registered services are matched: " + unavailable.getMessage());
            return Set.of();
        }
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
                    service(member.path("service")),
                    member.path("keys").asText(),
                    member.path("http").asText("-"),
                    hasZones ? member.path("zone").asText("-") : "",
                    hasRoles ? member.path("role").asText("-") : "");
        }
        return table.toString();
    }

    private static String service(JsonNode service) {
        if (!service.isObject()) {
            return "-";
        }
        String type = service.path("type").asText();
        return service.path("sharded").asBoolean()
                ? type + "/" + service.path("shard").asText()
                : type;
    }
}
