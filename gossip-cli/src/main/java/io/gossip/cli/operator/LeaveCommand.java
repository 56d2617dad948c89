/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code gossip leave}: makes a member leave gracefully. */
@Command(
        name = "leave",
        description = {
            "Make the contacted member leave the cluster gracefully.",
            "A 'gossip node' process then exits with status 0."
        })
public final class LeaveCommand extends AbstractHttpApiCommand {
    @Option(names = "--node", paramLabel = "ID", description = "Leave only if the contacted member has this node id.")
    @Nullable
    String expected;

    public LeaveCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    boolean changesUnnamedMember() {
        return expected == null;
    }

    @Override
    int run(NodeHttpClient node) {
        String self =
                node.get("/api/v1/node", Map.of()).path("self").path("node_id").asText();
        if (expected != null && !expected.equals(self)) {
            throw new CommandException("the member at " + node.url() + " is " + self + ", not " + expected
                    + ", so it was not asked to leave. Check --url and --node");
        }
        NodeHttpClient.Response response = node.send("POST", "/api/v1/leave", Map.of("node_id", self));
        return show(response, identity(response.json().path("left")) + " has left\n");
    }
}
