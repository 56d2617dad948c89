/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.RandomSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ImmutableNameTreeTest {
    @Test
    void agreesWithATreeMapAndLeavesEarlierVersionsAsTheyWere() {
        Random random = new Random(RandomSeed.get());
        TreeMap<String, Integer> model = new TreeMap<>();
        ImmutableNameTree<Integer> tree = new ImmutableNameTree<>();
        for (int step = 0; step < 2_000; step++) {
            ImmutableNameTree<Integer> earlier = tree;
            List<Map.Entry<String, Integer>> before = entries(earlier);
            String name = "n" + random.nextInt(100);
            if (random.nextInt(4) < (step / 500 % 2 == 0 ? 3 : 1)) { // it grows and shrinks in turn
                model.put(name, step);
                tree = tree.with(name, step);
            } else {
                model.remove(name);
                tree = tree.without(name);
            }

            assertThat(entries(tree)).isEqualTo(new ArrayList<>(model.entrySet()));
            assertThat(tree.getOrDefault(name, -1)).isEqualTo(model.getOrDefault(name, -1));
            assertThat(entries(earlier)).isEqualTo(before);
            assertThat((double) tree.height()).isLessThan(1.4405 * Math.log(model.size() + 2) / Math.log(2));
        }
    }

    @Test
    void staysFlatIfNamesArriveInOrder() {
        ImmutableNameTree<Integer> tree = new ImmutableNameTree<>();
        for (int i = 1; i < 1_024; i++) {
            tree = tree.with("n" + (10_000 + i), i);
        }

        assertThat(tree.height()).isEqualTo(10);
    }

    private static List<Map.Entry<String, Integer>> entries(ImmutableNameTree<Integer> tree) {
        List<Map.Entry<String, Integer>> all = new ArrayList<>();
        tree.forEach((name, value) -> all.add(Map.entry(name, value)));
        return all;
    }
}
