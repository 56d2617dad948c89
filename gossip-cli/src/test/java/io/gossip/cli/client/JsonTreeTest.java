/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

final class JsonTreeTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String SAMPLE = """
            {"a":[1,-2147483649,18446744073709551615,1.50,1e400,true,false,null,[],{}],"":{"b":1,"b":"\\u001b\\n"}} rest""";

    private static void assertReadsLikeAMapper(String text) {
        JsonNode expected;
        try {
            expected = MAPPER.readTree(text);
        } catch (JsonProcessingException notJson) {
            expected = MAPPER.missingNode();
        }
        assertThat(JsonTree.parse(text)).as(text).isEqualTo(expected);
    }

    @Test
    void readsADocumentWithoutAnyOfItsPartsLikeAMapper() {
        for (int from = 0; from <= SAMPLE.length(); from++) {
            for (int to = from; to <= SAMPLE.length(); to++) {
                assertReadsLikeAMapper(SAMPLE.substring(0, from) + SAMPLE.substring(to));
            }
        }
    }

    @Test
    void rejectsEndlessNesting() {
        assertThat(JsonTree.parse("[".repeat(100_000) + "]".repeat(100_000)).isMissingNode())
                .isTrue();
    }
}
