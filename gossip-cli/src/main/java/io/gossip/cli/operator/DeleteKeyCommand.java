/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip delete}: deletes a key of the contacted member. */
@Command(name = "delete", description = "Delete a key of the contacted member.")
public final class DeleteKeyCommand extends AbstractHttpApiCommand {
    @Parameters(paramLabel = "KEY", description = "The key to delete.")
    String key = "";

    @Option(names = "--ttl", description = "Keep the key readable until the tombstone grace period ends.")
    boolean ttl;

    public DeleteKeyCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    boolean changesUnnamedMember() {
        return true;
    }

    @Override
    int run(NodeHttpClient node) {
        NodeHttpClient.Response response =
                node.send("DELETE", "/api/v1/keys", parameters("key", key, "ttl", ttl ? "true" : null));
        return show(
                response,
                TextTable.visible(key) + ": " + (ttl ? "marked" : "deleted") + ", version "
                        + response.json().path("version").asText() + "\n");
    }
}
