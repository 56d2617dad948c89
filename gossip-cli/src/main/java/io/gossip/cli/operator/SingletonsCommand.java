/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.util.Map;
import java.util.StringJoiner;
import picocli.CommandLine.Command;

/** {@code gossip singletons}: the member that runs each cluster singleton. */
@Command(name = "singletons", description = "List the cluster singletons and the members that run them.")
public final class SingletonsCommand extends AbstractHttpApiCommand {
    private static final String NONE = "-";

    public SingletonsCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        NodeHttpClient.Response response = node.send("GET", "/api/v1/singletons", Map.of());
        TextTable table = new TextTable("NAME", "OWNER", "TOKEN", "CANDIDATES", "FAILED AT");
        for (JsonNode singleton : response.json().path("singletons")) {
            table.row(
                    singleton.path("name").asText(),
                    singleton.path("owner").asText(NONE),
                    singleton.path("token").asText(NONE),
                    String.valueOf(singleton.path("candidates").size()),
                    names(singleton.path("failed")));
        }
        return show(response, table.toString());
    }

    private static String names(JsonNode members) {
        StringJoiner names = new StringJoiner(",").setEmptyValue(NONE);
        members.forEach(member -> names.add(member.asText()));
        return names.toString();
    }
}
