/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Searches by version in a state that is large enough for the bookmark to be used. */
class VersionIndexTest {
    @Test
    void findsNewerEntriesDuringOverwritesAndGarbageCollection() {
        Random random = new Random(1);
        NodeState node = new NodeState(StateFixtures.identity("a"));
        for (int step = 0; step < 3_000; step++) {
            String key = "key-" + random.nextInt(200);
            switch (random.nextInt(10)) {
                case 0 -> node.delete(key, step);
                case 1 -> node.gcKeysMarkedForDeletion(1, step);
                default -> node.set(key, "value-" + step, step);
            }
            long floor = Math.max(0, node.maxVersion() - random.nextInt(400));
            List<Long> visited = new ArrayList<>();

            node.visitNewerThan(floor, (mutation, keyBytes, valueBytes) -> visited.add(mutation.version()));

            assertThat(visited)
                    .as("step %d", step)
                    .isEqualTo(node.snapshot().entries().stream()
                            .map(KeyMutation::version)
                            .filter(version -> version > floor)
                            .sorted()
                            .toList());
        }
    }
}
