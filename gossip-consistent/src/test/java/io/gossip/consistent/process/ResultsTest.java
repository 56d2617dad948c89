/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The judge of the run with real processes sees each broken promise. */
class ResultsTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "a try 1 1, a count 2 1, b try 1 1, b count 3 1 | two increments gave 1",
                "a try 1 1, a count 2 2, b try 3 1 | done twice",
                "a try 1 1, a count 2 1, b read 3 0 | read 0 when 1 was confirmed",
                "a won 1 a, b won 1 b | was won by a and by b",
                "a lock 1 7, b lock 2 8, a free 3 7 | while a held it",
                "a lock 1 8, a free 2 8, b lock 3 7, b free 4 7 | while b held it",
                "a lock 1 7, a free 2 7, b lock 3 7 | had the token 7"
            })
    void finds(String history, String complaint) {
        Results results = new Results();
        for (String line : history.split(", ", -1)) {
            results.add(line.substring(0, 1), line.substring(2));
        }

        assertThat(results.judge()).singleElement().asString().contains(complaint);
    }
}
