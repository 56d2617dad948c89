/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.util.Map;
import java.util.StringJoiner;
import picocli.CommandLine.Command;

/** {@code gossip services}: one line for each provider of each service. */
@Command(name = "services", description = "List the services and their providers.")
public final class ServicesCommand extends AbstractHttpApiCommand {
    private static final String NONE = "-";

    public ServicesCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        NodeHttpClient.Response response = node.findResponse("/api/v1/services", Map.of())
                .orElseThrow(() -> CommandException.withAdvice(
                        "404: the server at " + node.url() + " does not list services",
                        "Point --url at a member of version 0.8.0 or later, or run 'gossip members'"));
        TextTable table = new TextTable("SERVICE", "ADDRESS", "NODE", "STATE", "TLS", "SHARD", "METADATA");
        for (JsonNode service : response.json().path("services")) {
            for (JsonNode provider : service.path("providers")) {
                table.row(
                        service.path("name").asText(),
                        provider.path("address").asText(),
                        provider.path("id").path("node_id").asText(),
                        provider.path("paused").asBoolean() ? "paused" : "ready",
                        provider.path("tls").asBoolean() ? "yes" : "no",
                        provider.path("shard").asText(NONE),
                        pairs(provider.path("metadata")));
            }
        }
        return show(response, table.toString());
    }

    private static String pairs(JsonNode metadata) {
        StringJoiner pairs = new StringJoiner(",").setEmptyValue(NONE);
        metadata.properties()
                .forEach(pair -> pairs.add(pair.getKey() + "=" + pair.getValue().asText()));
        return pairs.toString();
    }
}
