/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandStreams;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code gossip remove}: removes a dead member from the contacted member's list. The removal is not gossiped, because
 * an attacker could forge a message that removes a member everywhere.
 */
@Command(
        name = "remove",
        description = {
            "Remove a dead or departed member from the contacted member's list.",
            "The removal does not wait for the dead node grace period. Other members keep listing"
                    + " the member until that period ends, or until you run this command against them."
        })
public final class RemoveMemberCommand extends AbstractHttpApiCommand {
    @Parameters(paramLabel = "NODE", description = "Node id of the member to remove.")
    String nodeId = "";

    @Option(
            names = "--generation",
            paramLabel = "N",
            description =
                    "The generation to remove, if there are several (default: the live one, or else the highest).")
    @Nullable
    String generation;

    public RemoveMemberCommand(CommandStreams streams) {
        super(streams);
    }

    @Override
    boolean changesUnnamedMember() {
        return true;
    }

    @Override
    int run(NodeHttpClient node) {
        NodeHttpClient.Response response =
                node.send("DELETE", "/api/v1/members", parameters("node_id", nodeId, "generation", generation));
        return show(response, identity(response.json().path("removed")) + " is no longer listed\n");
    }
}
