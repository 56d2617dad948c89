/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebOriginTest {
    @ParameterizedTest
    @CsvSource({
        "https://ui.example, HTTPS://UI.Example:443",
        "https://ui.example, https://ui.example.:443",
        "https://ui.example, https://ui.example/",
        "http://my_ui, http://MY_ui.:80",
        "http://[::1]:80, http://[0:0::1]",
        "http://127.0.0.1:8080, http://127.0.0.1:08080",
        "http://b\u00fccher.example, http://xn--bcher-kva.example"
    })
    void equivalentSpellingsAreEqual(String one, String other) {
        assertThat(WebOrigin.parse(one)).isPresent().isEqualTo(WebOrigin.parse(other));
    }

    @ParameterizedTest
    @CsvSource({
        "https://ui.example, http://ui.example",
        "https://ui.example, https://ui.example:80",
        "https://ui.example, https://ui.example.evil.example",
        "http://[::1], http://[::2]"
    })
    void differsBySchemeHostOrPort(String one, String other) {
        assertThat(WebOrigin.parse(one)).isPresent().isNotEqualTo(WebOrigin.parse(other));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "*",
                "ui.example",
                "ftp://ui.example",
                "https://",
                "https://ui.example/page",
                "https://ui.example?q",
                "https://me@ui.example",
                "https://ui.example:65536",
                "https://ui.example:x",
                "https://ui..example",
                "https://ui example",
                "https://[::1",
                "https://::1",
                "https://300.1.1.1"
            })
    void rejectsInvalidOrigins(String text) {
        assertThat(WebOrigin.parse(text)).isEmpty();
    }
}
