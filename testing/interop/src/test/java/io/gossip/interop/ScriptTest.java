/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.interop.ScriptedCluster.Composition;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that one script leads Rust, Java and mixed clusters to the same states and versions. */
@WithRust
@Timeout(600)
class ScriptTest {
    static LongStream randomSeeds() {
        return RandomSeeds.of(2);
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("randomSeeds")
    void rustJavaAndMixedClustersReachSameStates(long randomSeed, InteropCluster cluster) {
        try {
            List<Script.Action> script = Script.of(randomSeed);
            List<Map<String, ObservedCluster.NodeState>> expected =
                    new ScriptedCluster(Composition.ALL_RUST, randomSeed, cluster).perform(script);
            for (Composition composition : List.of(Composition.ALL_JAVA, Composition.MIXED)) {
                List<Map<String, ObservedCluster.NodeState>> actual =
                        new ScriptedCluster(composition, randomSeed, cluster).perform(script);
                for (int i = 0; i < expected.size(); i++) {
                    assertThat(actual.get(i))
                            .as("%s at checkpoint %s", composition, i)
                            .containsExactlyInAnyOrderEntriesOf(expected.get(i));
                }
            }
        } catch (AssertionError difference) {
            throw new AssertionError(
                    difference.getMessage() + "\n" + RandomSeeds.replay(ScriptTest.class, randomSeed), difference);
        }
    }
}
