/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.json.StatusName;
import org.junit.jupiter.api.Test;

class StatusNameTest {
    @Test
    void usesDocumentedNames() {
        assertThat(EntryStatus.values()).extracting(StatusName::of).containsExactly("Set", "Delete", "DeleteAfterTtl");
        assertThat(KeyChange.Kind.values())
                .extracting(StatusName::of)
                .containsExactlyInAnyOrder("Set", "Delete", "DeleteAfterTtl", "Expired");
    }

    @Test
    void parsesEveryName() {
        for (EntryStatus status : EntryStatus.values()) {
            assertThat(JsonFieldCodec.status(StatusName.of(status))).isEqualTo(status);
        }
        for (KeyChange.Kind kind : KeyChange.Kind.values()) {
            assertThat(JsonFieldCodec.kind(StatusName.of(kind))).isEqualTo(kind);
        }
    }

    @Test
    void rejectsUnknownName() {
        assertThatThrownBy(() -> JsonFieldCodec.status("Expired"))
                .hasMessage(
                        "the JSON field \"status\" of a key must be one of [Set, Delete, DeleteAfterTtl], was 'Expired'");
        assertThatThrownBy(() -> JsonFieldCodec.kind("set"))
                .hasMessage(
                        "the JSON field \"status\" of a key change must be one of [Set, Delete, DeleteAfterTtl, Expired], was 'set'");
    }
}
