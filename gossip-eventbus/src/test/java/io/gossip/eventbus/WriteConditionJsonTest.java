/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WriteConditionJsonTest {
    @Test
    void readsEveryFormOfACondition() {
        assertThat(read("{}")).isEqualTo(WriteCondition.NONE);
        assertThat(read("{'if_version_in':[0]}")).isEqualTo(WriteCondition.absent());
        assertThat(read("{'if_version_not_in':[0]}")).isEqualTo(WriteCondition.present());
        assertThat(read("{'if_generation':0,'if_version_in':[]}"))
                .isEqualTo(new WriteCondition(0L, Set.of(), Set.of()));
        assertThat(read("{'if_generation':18446744073709551615,'if_version_in':[1,9223372036854775808],"
                        + "'if_version_not_in':[3,18446744073709551614]}"))
                .isEqualTo(new WriteCondition(-1L, Set.of(1L, Long.MIN_VALUE), Set.of(3L, -2L)));
    }

    @Test
    void aGenerationAloneHoldsOnlyInThatGeneration() {
        for (long version : new long[] {0, 3}) {
            assertThat(read("{'if_generation':7}").holds(7, version)).isTrue();
            assertThat(read("{'if_generation':7}").holds(8, version)).isFalse();
        }
    }

    private static WriteCondition read(String json) {
        return JsonFieldCodec.condition(new JsonObject(json.replace('\'', '"')));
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
