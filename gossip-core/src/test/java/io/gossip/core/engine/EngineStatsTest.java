/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EngineStatsTest {
    @Test
    void listsEveryCounterInTheOrderOfItsConstants() {
        VirtualCluster.Node node = new VirtualCluster(1).start("a", 1);

        assertThat(node.with(ClusterAccess::counters).keySet()).containsExactly(EngineCounter.values());
    }
}
