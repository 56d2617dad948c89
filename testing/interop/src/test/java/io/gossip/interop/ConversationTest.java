/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.wire.ProtocolVersion;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that identical datagrams at identical times give a Rust and a Java member the same states and responses. */
@WithRust
@Timeout(600)
class ConversationTest {
    private static final int CONVERSATIONS = 100; // per protocol version

    @ParameterizedTest
    @EnumSource(names = {"V0", "V1"})
    void bothImplementationsRespondAlike(ProtocolVersion version, InteropCluster cluster) {
        Map<Deviation, Integer> seen = new EnumMap<>(Deviation.class);
        AtomicInteger comparedSyns = new AtomicInteger();
        LongStream randomSeeds = RandomSeeds.of(CONVERSATIONS);
        randomSeeds.forEach(randomSeed -> {
            try {
                TwinComparison comparison = new Conversation(randomSeed, version, cluster).run();
                comparison.seen().forEach((deviation, times) -> seen.merge(deviation, times, Integer::sum));
                comparedSyns.addAndGet(comparison.comparedSyns());
            } catch (AssertionError difference) {
                throw new AssertionError(
                        difference.getMessage() + "\n" + RandomSeeds.replay(ConversationTest.class, randomSeed),
                        difference);
            } finally {
                cluster.close();
            }
        });
        System.out.println(version + ": " + comparedSyns + " SYNs compared, " + seen);
        // A deviation that no longer occurs must be removed from the list of tolerated ones.
        if (Long.getLong("gossip.randomSeed") == null) {
            assertThat(comparedSyns).as("rounds whose SYNs were compared").hasValueGreaterThan(CONVERSATIONS);
            assertThat(seen)
                    .containsOnlyKeys(
                            Deviation.DELTA_OMITS_RECIPIENT,
                            Deviation.HIDDEN_A_ROUND_LATER,
                            Deviation.FOLLOW_UP_SYN,
                            Deviation.PROBE,
                            Deviation.MISSED_DELETIONS,
                            Deviation.CONTINUED_RESET,
                            Deviation.BARE_NODE_OPERATION,
                            Deviation.HEARTBEAT_SURVIVES_RESET,
                            Deviation.DEAD_LAST);
        }
    }
}
