/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WriteConditionJsonTest {
    @Test
    void readsTheConditionThatItWrote() {
        for (WriteCondition condition : List.of(
                WriteCondition.NONE,
                WriteCondition.absent(),
                WriteCondition.present(),
                new WriteCondition(0L, Set.of(), Set.of()),
                new WriteCondition(-1L, Set.of(1L, Long.MIN_VALUE), Set.of(3L, -2L)))) {
            JsonObject received =
                    new JsonObject(JsonFieldCodec.condition(condition).encode());

            assertThat(JsonFieldCodec.condition(received)).isEqualTo(condition);
        }
    }

    @Test
    void writesNoFieldsWithoutACondition() {
        assertThat(JsonFieldCodec.condition(WriteCondition.NONE).fieldNames()).isEmpty();
    }

    @Test
    void readsNullFieldsAsNoCondition() {
        JsonObject request = new JsonObject()
                .putNull("if_generation")
                .putNull("if_version_in")
                .putNull("if_version_not_in");

        assertThat(JsonFieldCodec.condition(request)).isEqualTo(WriteCondition.NONE);
    }
}
