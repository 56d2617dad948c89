/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageTest {
    /** The phases of a history have lengths in seconds. Each "held" and each "ready" is a new member. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            calm:999                                        | false
            impaired:300                                    | false
            impaired:301                                    | true
            impaired:301 calm:1                             | false
            impaired:200 calm:1 impaired:200                | false
            impaired:200 held:101                           | true
            held:100 calm:20 held:100 calm:20 held:61       | true
            held:60 calm:300 held:60 calm:300 held:62       | false
            held:60 calm:300 held:60 calm:300 held:63       | true
            held:60 calm:500 held:60                        | false
            held:301 calm:599                               | true
            held:301 calm:600                               | false
            held:200 ready:1 held:200                       | false
            reported:1                                      | false
            impaired,reported:1 impaired:1                  | true
            """)
    void isOverdueFiveMinutesAfterItBegan(String history, boolean isOverdue) {
        Outage outage = new Outage();
        long now = 0;
        long newestServing = -1;
        for (String phase : history.split(" ", -1)) {
            newestServing = phase.contains("ready") ? now : newestServing;
            Outage.Facts facts = new Outage.Facts(
                    phase.contains("impaired"),
                    phase.contains("held") ? now : Outage.NOBODY,
                    newestServing,
                    phase.contains("reported"));
            for (int left = Integer.parseInt(phase.substring(phase.indexOf(':') + 1)); left > 0; left--) {
                now += 1_000;
                outage.step(facts, now);
            }
        }

        assertThat(outage.isOverdue()).isEqualTo(isOverdue);
    }
}
