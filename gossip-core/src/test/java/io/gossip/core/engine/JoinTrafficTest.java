/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what a join costs the members of a running cluster. */
class JoinTrafficTest {

    private static final int MEMBERS = 40;

    private final VirtualCluster cluster = new VirtualCluster(3);
    private final List<Node> nodes = new ArrayList<>();

    private void start() {
        int port = nodes.size() + 1;
        nodes.add(cluster.start(
                "member-" + port,
                1,
                port,
                Map.of(),
                config -> config.protocolVersion(ProtocolChoice.V2)
                        .quickStart(true)
                        .gossipInterval(Duration.ofSeconds(1)),
                1));
    }

    @Test
    void mostMembersMeetAJoiningOneWithoutSendingItTheirMemberList() {
        while (nodes.size() < MEMBERS) {
            start();
        }
        cluster.run(Duration.ofSeconds(30));
        nodes.forEach(node -> node.effects.clear());

        start();
        cluster.run(Duration.ofSeconds(1));

        assertThat(nodes).allMatch(node -> node.live().size() == MEMBERS + 1);
        int listBytes = MEMBERS * nodes.get(0).identity().wireLength();
        assertThat(nodes)
                .filteredOn(node -> node.sent().stream()
                        .anyMatch(send ->
                                send.target().equals(nodes.get(MEMBERS).address) && send.datagram().length > listBytes))
                .hasSizeBetween(1, MEMBERS / 3);
    }
}
