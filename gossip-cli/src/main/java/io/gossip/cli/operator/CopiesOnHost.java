/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.TextTable;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.keys.ReservedKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the copies of an application that share a host. Their HTTP ports follow the order of their starts. */
final class CopiesOnHost {
    private CopiesOnHost() {}

    /**
     * Checks that no other live member on the contacted member's host has wanted the default port too.
     *
     * @throws CommandException with the URL of each copy
     */
    static void requireNone(NodeHttpClient node) {
        JsonNode self = node.get("/api/v1/node", Map.of()).path("self");
        List<String> others = new ArrayList<>();
        for (JsonNode member :
                node.get("/api/v1/members", Map.of("state", "live")).path("members")) {
            JsonNode id = member.path("id");
            if (!nodeId(id).equals(nodeId(self)) && host(id).equals(host(self))) {
                Map<String, String> query =
                        Map.of("node_id", nodeId(id), "prefix", ReservedKeys.HTTP_SPARE, "reserved", "true");
                for (JsonNode key : node.get("/api/v1/keys", query).path("keys")) {
                    others.add(key.path("value").asText() + " is " + nodeId(id));
                }
            }
        }
        if (!others.isEmpty()) {
            others.sort(null);
            throw CommandException.withAdvice(
                    TextTable.visible("nothing was changed, because several copies share this host: "
                            + node.url().address() + " is " + nodeId(self) + ", " + String.join(", ", others)),
                    "Choose one with --url or GOSSIP_URL");
        }
    }

    private static String nodeId(JsonNode id) {
        return id.path("node_id").asText();
    }

    private static String host(JsonNode id) {
        return GossipAddress.parse(id.path("gossip_advertise_addr").asText()).host();
    }
}
