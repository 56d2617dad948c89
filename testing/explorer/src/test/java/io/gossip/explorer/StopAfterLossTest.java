/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Member;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One of three voters stops before the leader can have noticed that another has lost its machine. */
@Tag("slow")
class StopAfterLossTest {
    private static List<Member> leaderFirst(Fleet fleet) {
        String leader = fleet.group(fleet.data.get(0)).leader();
        return fleet.data.stream()
                .sorted(Comparator.comparing(member -> !member.host().toString().equals(leader)))
                .toList();
    }

    /** Pauses of the leader extend the election timeout. On a slow link, the lost voter's last responses arrive after the stop has begun. */
    @ParameterizedTest
    @CsvSource({
        "false, 0, 0, 0",
        "false, 0, 0, 500",
        "true, 0, 0, 0",
        "true, 0, 0, 500",
        "false, 4, 0, 3000",
        "true, 4, 0, 1000",
        "false, 0, 200, 0"
    })
    void theThirdVoterKeepsTheGroup(boolean stopsLeader, int pauses, int delayMillis, int gapMillis) {
        Fleet.run(1, fleet -> {
            fleet.start(3, 0);
            fleet.increment(fleet.data.get(0));
            for (int i = 0; i < pauses; i++) {
                leaderFirst(fleet).get(0).pause().endAfter(ofMillis(2_600));
                fleet.simulation.sleep(ofSeconds(10));
            }
            List<Member> voters = leaderFirst(fleet);
            Member survivor = voters.get(stopsLeader ? 2 : 0);
            if (delayMillis > 0) {
                fleet.simulation.network().delay(voters.get(1).host(), ofMillis(delayMillis));
            }
            fleet.simulation.sleep(ofSeconds(2));

            voters.get(1).host().powerOff();
            fleet.simulation.sleep(ofMillis(gapMillis));
            fleet.simulation.await(voters.get(stopsLeader ? 0 : 2).stop());

            assertThat(fleet.increment(survivor)).isEqualTo(2);
            assertThat(fleet.group(survivor).voters())
                    .containsExactly(survivor.host().toString());
        });
    }
}
