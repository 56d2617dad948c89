/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchTest {
    @Test
    void aHarshSearchKeepsAllHarshSeedsAndTwoInElevenOrdinaryOnes() {
        Search search =
                Search.parse(List.of("0", "0", "--harsh", "--seeds=13"), 0).orElseThrow();

        assertThat(search.seeds().toArray()).containsExactly(0, 1, 3, 5, 7, 9, 11, 12, 13, 15, 17, 19, 21);
    }
}
