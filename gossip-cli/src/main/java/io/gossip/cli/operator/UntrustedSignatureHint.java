/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.gossip.cli.client.NodeHttpClient;
import io.gossip.cli.console.CommandException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains that a member's keys are missing because the contacted node does not trust that member's signature. */
final class UntrustedSignatureHint {
    private UntrustedSignatureHint() {}

    /** {@return why the node hides keys of a member, and what to do; empty if it reports no reason} */
    static Optional<String> explain(NodeHttpClient node, @Nullable String nodeId) {
        if (nodeId == null) {
            return Optional.empty();
        }
        try {
            for (JsonNode member : node.get("/api/v1/vitals", Map.of()).path("members")) {
                if (member.path("id").path("node_id").asText().equals(nodeId) && member.hasNonNull("not_believed")) {
                    return Optional.of("the signature of " + nodeId + " is not trusted ("
                            + member.path("not_believed").asText() + "), so " + node.url()
                            + " hides its unverified keys. If you trust that member, start it with an"
                            + " --identity-key and the contacted member's --signature-form, and add its"
                            + " public key to --trusted-signer on the contacted"
                            + " member");
                }
            }
            return Optional.empty();
        } catch (CommandException unavailable) {
            return Optional.empty(); // the caller reports its own result
        }
    }
}
