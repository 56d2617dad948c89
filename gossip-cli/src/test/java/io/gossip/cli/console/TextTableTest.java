/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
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

    @Test
    void escapesJsonWithoutChangingItsMeaning() {
        JsonObject json = JsonObject.of("é\u007f", "\\\u009b31m" + (char) 0x202e + "$1\n😀");

        String shown = TextTable.visibleJson(json.encodePrettily());

        assertThat(shown)
                .contains("é", "😀")
                .doesNotContain("\u007f", "\u009b", Character.toString(0x202e))
                .hasLineCount(3);
        assertThat(new JsonObject(shown)).isEqualTo(json);
    }
}
