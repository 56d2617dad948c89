/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import org.junit.jupiter.api.Test;

class ConsoleBlockTest {
    private static final String BLOCK =
            "  ```console\n  $ gossip group status\n  leader: … (live)\n  …\n  done\n  ```\n";

    @Test
    void onlyAnEllipsisStandsForOtherText() {
        ConsoleBlock block = Objects.requireNonNull(
                ConsoleBlock.allIn("<!-- run:a -->\n" + BLOCK).get("a"));

        assertThat(block.arguments()).containsExactly("group", "status");
        assertThat(block.shows("leader: one (live)\ndone\n")).isTrue();
        assertThat(block.shows("leader: one (live)\nmore\nlines\ndone\n")).isTrue();
        assertThat(block.shows("leader: one live\ndone\n")).isFalse();
        assertThat(block.shows("leader: one\ntwo (live)\ndone\n")).isFalse();
        assertThat(block.shows("leader: one (live)\ndone\nwarning\n")).isFalse();
    }

    @Test
    void rejectsABlockThatNoTestCanRun() {
        assertThatThrownBy(() -> ConsoleBlock.allIn(BLOCK)).isInstanceOf(AssertionError.class);
    }
}
