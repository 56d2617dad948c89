/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip keys}: lists the keys of a member with their versions, statuses and values. */
@Command(name = "keys", description = "List the keys of a member, as the contacted member sees them.")
public final class ListMemberKeyValuesCommand extends AbstractHttpApiCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            description = "Node id of the keys' owner (default: the contacted member).")
    @Nullable
    String nodeId;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "List only keys that start with PREFIX.")
    @Nullable
    String prefix;

    @Option(names = "--reserved", description = "Include reserved keys, which start with 'gossip:'.")
    boolean reserved;

    public ListMemberKeyValuesCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        Map<String, String> parameters =
                parameters("node_id", nodeId, "prefix", prefix, "reserved", reserved ? "true" : null);
        NodeHttpClient.Response response = node.send("GET", "/api/v1/keys", parameters);
        UntrustedSignatureHint.explain(node, nodeId).ifPresent(streams::printError);
        return show(response, table(response.json()));
    }

    private static String table(JsonNode response) {
        TextTable table = new TextTable("KEY", "VERSION", "STATUS", "VALUE");
        for (JsonNode entry : response.path("keys")) {
            table.row(
                    entry.path("key").asText(),
                    entry.path("version").asText(),
                    entry.path("status").asText(),
                    entry.path("value").asText());
        }
        return table.toString();
    }
}
