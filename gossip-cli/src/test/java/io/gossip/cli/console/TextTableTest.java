/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TextTableTest {
    @Test
    void alignsColumnsAndEscapesControlCharacters() {
        assertThat(new TextTable("A", "LONGER", "C")
                        .row("wide cell", "", "last")
                        .row("\u001b[2J", "\u202e", "")
                        .toString())
                .isEqualTo("A          LONGER  C\nwide cell          last\n\\u001b[2J  \\u202e\n");
    }
}
