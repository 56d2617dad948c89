/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip get}: prints the value of one key. */
@Command(name = "get", description = "Print the value of a key, followed by a newline.")
public final class GetKeyCommand extends AbstractHttpApiCommand {
    @Parameters(paramLabel = "KEY", description = "The key to read.")
    String key = "";

    @Option(
            names = "--node",
            paramLabel = "ID",
            description = "Node id of the key's owner (default: the contacted member).")
    @Nullable
    String nodeId;

    public GetKeyCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    int run(NodeHttpClient node) {
        try {
            NodeHttpClient.Response response =
                    node.send("GET", "/api/v1/keys", parameters("key", key, "node_id", nodeId));
            return show(response, response.json().path("value").asText() + "\n");
        } catch (CommandException failure) {
            if (failure.isRetryable()) {
                throw failure;
            }
            throw UntrustedSignatureHint.explain(node, nodeId)
                    .map(why -> new CommandException(why, failure))
                    .orElse(failure);
        }
    }
}
