/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests operator commands as separate processes, against members that are separate processes too. */
@Timeout(600)
final class OperatorProcessIT {
    @Test
    void leaveCommandStopsProcessGracefully() {
        try (GossipProcess one = member("one");
                GossipProcess two = member("two", "--seed", one.awaitOut("gossip +udp://(\\S+)"))) {
            String url = one.awaitOut("(http://\\S+)/members");
            String other = two.awaitOut("(http://\\S+)/members");
            LocalNode.await(
                    "they meet",
                    () -> CommandResult.of("members", "--timeout", "60s", "--url", url)
                                    .out()
                                    .contains("two  ")
                            && CommandResult.of("members", "--timeout", "60s", "--url", other)
                                    .out()
                                    .contains("one  "));

            // docker run --env-file keeps the quotes.
            Map<String, String> variables = Map.of("GOSSIP_URL", '"' + other + '"', "GOSSIP_TLS_TRUST", "");
            try (GossipProcess leave = GossipProcess.start(variables, "leave", "--timeout=60s")) {
                assertThat(leave.exitStatus()).isZero();
            }

            assertThat(two.exitStatus()).isZero();
            LocalNode.await(
                    "it left",
                    () -> CommandResult.of("members", "--timeout", "60s", "--all", "--url", url)
                            .out()
                            .contains("left"));
            assertThat(one.handle().isAlive()).isTrue();
        }
    }

    /** Container platforms assign such host names, but the JDK's URI class rejects them. */
    @Test
    void aNodeIsReachedByANameWithAnUnderscore(@TempDir Path directory) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 my_node\n");
        try (GossipProcess node = member("one")) {
            String port = node.awaitOut("http://\\S+:([0-9]+)/members");

            try (GossipProcess members = GossipProcess.start(
                    List.of("-Djdk.net.hosts.file=" + hosts),
                    Map.of(),
                    "members",
                    "--timeout=60s",
                    "--http",
                    "my_node:" + port)) {
                assertThat(members.awaitOut("(one) +live")).isEqualTo("one");
                assertThat(members.exitStatus()).isZero();
            }
            try (GossipProcess unknown =
                    GossipProcess.start("members", "--timeout=60s", "--http", "no_node.invalid:" + port)) {
                assertThat(unknown.exitStatus()).isEqualTo(1);
                assertThat(unknown.err()).startsWith("gossip: cannot resolve host 'no_node.invalid'");
            }
        }
    }

    private static GossipProcess member(String id, String... more) {
        List<String> arguments = new ArrayList<>(List.of("node", "--node-id", id, "--listen-addr", "127.0.0.1:0"));
        arguments.addAll(List.of("--gossip-interval", "100ms", "--phi-threshold", "1000"));
        arguments.addAll(List.of(more));
        return GossipProcess.start(arguments.toArray(String[]::new));
    }
}
