/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.json.JsonFactory;

final class JsonValueReaderTest {
    private static final JsonFactory RULES = new JsonFactory();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "true",
                "7",
                "1.5",
                "18446744073709551615",
                "\"a\"",
                "[]",
                "{\"a\":[1,null,{\"b\":false}],\"c\":{}}"
            })
    void readsWhatVertxReads(String text) {
        assertThat(JsonValueReader.read(RULES, text)).isEqualTo(Json.decodeValue(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{", "[1", "[1,]", "{\"a\"}", "{\"a\":", "\"a", "{} {}", "]"})
    void rejectsAnythingButOneValue(String text) {
        assertThatThrownBy(() -> JsonValueReader.read(RULES, text)).isInstanceOf(DecodeException.class);
    }

    @Test
    void rejectsDeepNestingBeforeTheStackOverflows() {
        String text = "[".repeat(100_000) + "]".repeat(100_000);

        assertThatThrownBy(() -> JsonValueReader.read(RULES, text)).isInstanceOf(DecodeException.class);
    }
}
