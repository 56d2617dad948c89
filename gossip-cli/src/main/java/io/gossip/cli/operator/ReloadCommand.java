/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import java.util.Map;
import java.util.StringJoiner;
import picocli.CommandLine.Command;

/** {@code gossip reload}: makes a member reload its configuration. */
@Command(name = "reload", description = "Make the contacted member reload its configuration.")
public final class ReloadCommand extends AbstractHttpApiCommand {
    private static final String ALREADY_READ =
            "The configuration is up to date. The member watches its files and reloads them" + " automatically.\n";

    public ReloadCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    boolean changesUnnamedMember() {
        return true;
    }

    @Override
    int run(NodeHttpClient node) {
        NodeHttpClient.Response response = node.send("POST", "/api/v1/reload", Map.of());
        JsonNode applied = response.json().path("applied");
        JsonNode needRestart = response.json().path("need_restart");
        return show(
                response,
                "applied       " + names(applied) + "\n" + "need restart  " + names(needRestart) + "\n"
                        + (applied.isEmpty() && needRestart.isEmpty() ? ALREADY_READ : ""));
    }

    private static String names(JsonNode names) {
        StringJoiner joined = new StringJoiner(", ");
        joined.setEmptyValue("nothing");
        names.forEach(name -> joined.add(TextTable.visible(name.asText())));
        return joined.toString();
    }
}
