/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeUrlTest {
    @Test
    void parsesUrls() {
        assertThat(NodeUrl.parse("10.0.0.1:80")).hasToString("http://10.0.0.1:80");
        assertThat(NodeUrl.parse("https://[::1]:80/gossip/")
                        .at("/x", Map.of("k", "a/.. é"))
                        .toString())
                .isEqualTo("https://[::1]:80/gossip/x?k=a%2F..+%C3%A9");
        assertThat(NodeUrl.parse("HTTPS://my_node")).hasToString("https://my_node:443");
        assertThat(NodeUrl.parse("b\u00fccher.example:80/")).hasToString("http://xn--bcher-kva.example:80");
        for (String invalid : List.of("", "ftp://a", "http://", "http://a?b", "a b", "http://a#b")) {
            assertThat(catchThrowable(() -> NodeUrl.parse(invalid)))
                    .as(invalid)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("'" + invalid + "'");
        }
    }

    @Test
    void rejectsPasswordWithoutRevealingIt() {
        for (String invalid :
                List.of("http://u:secret@a", "u:secret@a:80", "http://u:sec/ret@1@a", "https://secret@a")) {
            assertThat(catchThrowable(() -> NodeUrl.parse(invalid)))
                    .as(invalid)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("...@a")
                    .hasMessageNotContainingAny("sec", "ret", "u:");
        }
    }
}
