/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RandomSeedTest {
    @Test
    void prefersThePropertyToTheVariableAndOtherwiseNeverChanges() {
        assertThat(RandomSeed.choose("-7", "8")).isEqualTo(-7);
        assertThat(RandomSeed.choose(null, "08")).isEqualTo(8);
        assertThat(RandomSeed.choose(null, null)).isEqualTo(RandomSeed.choose(null, ""));
    }

    @Test
    void rejectsASeedThatIsNoNumber() {
        assertThatThrownBy(() -> RandomSeed.choose(null, "c0ffee")).hasMessageContainingAll("TEST_SEED", "c0ffee");
    }
}
