/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills or freezes members in separate processes. The observers' phi threshold is so high that only liveness
 * connections can detect a crash.
 */
class CrashDetectionIT {
    private static final String ANY_PORT = "127.0.0.1:0";

    @Test
    void detectsKilledProcessButNotFrozenOne() throws Exception {
        try (NodeFixture nodes = new NodeFixture(new UdpTransport(), GossipAddress.parse(ANY_PORT))) {
            GossipNode first = nodes.start(observer("a"));
            GossipNode[] observers = {first, nodes.start(observer("m", first)), nodes.start(observer("z", first))};
            String seedNode = first.listenAddress().toString();
            try (NodeProcess frozen = NodeProcess.start("frozen", ANY_PORT, seedNode);
                    NodeProcess killed = NodeProcess.start("killed", ANY_PORT, seedNode)) {
                NodeIdentity still = untilAllSee(nodes, observers, "frozen");
                NodeIdentity dead = untilAllSee(nodes, observers, "killed");
                frozen.freeze();

                killed.kill();
                for (GossipNode observer : observers) {
                    nodes.untilSees(observer, dead, MemberState.DEAD);
                }

                try (NodeProcess successor = NodeProcess.start("successor", killed.address, seedNode)) {
                    assertThat(successor.address).isEqualTo(killed.address);
                    untilAllSee(nodes, observers, "successor");
                    for (GossipNode observer : observers) {
                        assertThat(NodeFixture.state(Waiting.result(observer.snapshot()), dead))
                                .contains(MemberState.DEAD);
                        assertThat(NodeFixture.state(Waiting.result(observer.snapshot()), still))
                                .contains(MemberState.LIVE);
                    }
                }
            }
        }
    }

    @Test
    void detectsKilledProcessInEncryptedCluster(@TempDir Path directory) throws Exception {
        String secrets = Files.writeString(directory.resolve("secrets"), "0123456789abcdef0123456789abcdef")
                .toString();
        try (NodeFixture nodes = new NodeFixture(new UdpTransport(), GossipAddress.parse(ANY_PORT))) {
            GossipNode first = nodes.start(observer("a").setSecretFile(secrets));
            GossipNode[] observers = {first, nodes.start(observer("m", first).setSecretFile(secrets))};
            try (NodeProcess killed =
                    NodeProcess.start("killed", ANY_PORT, first.listenAddress().toString(), secrets)) {
                NodeIdentity dead = untilAllSee(nodes, observers, "killed");
                killed.kill();
                for (GossipNode observer : observers) {
                    nodes.untilSees(observer, dead, MemberState.DEAD);
                }
            }
        }
    }

    /** With the default intervals, phi needs minutes. With the fixture's, it needs 12 s, which the start of a process can exceed. */
    private static GossipNodeOptions observer(String nodeId, GossipNode... seedNodes) {
        return new GossipNodeOptions()
                .setNodeId(nodeId)
                .setListenAddress(ANY_PORT)
                .setSeedNodes(Arrays.stream(seedNodes)
                        .map(node -> node.listenAddress().toString())
                        .toList())
                .setPhiThreshold(1_000);
    }

    private static NodeIdentity untilAllSee(NodeFixture nodes, GossipNode[] observers, String nodeId) {
        for (GossipNode observer : observers) {
            nodes.until(
                    observer,
                    snapshot -> snapshot.members().stream()
                            .filter(member -> member.identity().nodeId().equals(nodeId))
                            .filter(member -> member.state() == MemberState.LIVE)
                            .flatMap(member -> member.node().entries().stream())
                            .anyMatch(entry -> entry.key().equals(ReservedKeys.LIFE_LINE)));
        }
        return Waiting.result(observers[0].liveNodes()).stream()
                .filter(member -> member.nodeId().equals(nodeId))
                .findFirst()
                .orElseThrow(() -> new AssertionError(nodeId + " is not live at " + Arrays.toString(observers)));
    }
}
