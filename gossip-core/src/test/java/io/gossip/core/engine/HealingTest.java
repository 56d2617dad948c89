/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sides of a healed partition find each other without a seed node, however many members have ended before. */
class HealingTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void formerMembersDoNotDelayTheHealing(long randomSeed) {
        VirtualCluster cluster = new VirtualCluster(randomSeed);
        List<VirtualCluster.Node> nodes = IntStream.rangeClosed(1, 40)
                .mapToObj(port -> cluster.start("n" + port, 1, port, Map.of(), b -> b.quickStart(true), 40))
                .toList();
        cluster.run(Duration.ofSeconds(2));
        nodes.subList(4, 40).forEach(VirtualCluster.Node::stop);
        cluster.run(Duration.ofSeconds(20));
        assertThat(nodes.get(0).live()).hasSize(4);
        cluster.links((from, to) -> from.port() % 2 == to.port() % 2);
        cluster.run(Duration.ofSeconds(20));
        assertThat(nodes.get(0).live()).hasSize(2);

        cluster.links((from, to) -> true);
        cluster.run(INTERVAL.multipliedBy(3));

        assertThat(nodes.subList(0, 4))
                .allSatisfy(node -> assertThat(node.live()).hasSize(4));
    }
}
