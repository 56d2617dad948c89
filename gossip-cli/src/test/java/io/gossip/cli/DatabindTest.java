/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeyList;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberList;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.MemberSummary;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ReadyPublication;
import io.vertx.core.json.JsonArray;
import io.vertx.core.spi.json.JsonCodec;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests types of the library here, because only this module has both versions of Jackson Databind. */
class DatabindTest {
    @ParameterizedTest
    @ValueSource(strings = {"io.vertx.core.json.jackson.DatabindCodec", "io.vertx.core.json.jackson.v3.DatabindCodec"})
    void writesPublicationsAndSnapshotsAsTheirJson(String codecName) throws ReflectiveOperationException {
        JsonCodec codec = Class.forName(codecName)
                .asSubclass(JsonCodec.class)
                .getConstructor()
                .newInstance();
        NodeIdentity self = new NodeIdentity("a", -1, GossipAddress.parse("127.0.0.1:1"));
        KeyMutation entry = new KeyMutation("k", "v", 1, EntryStatus.SET);
        MemberSnapshot state = new MemberSnapshot(new NodeSnapshot(self, 3, List.of(entry), 1, 0), MemberState.LIVE);
        ClusterPicture picture = ClusterPicture.of(2, new ClusterSnapshot("c", self, List.of(state), List.of()));
        List<MemberPicture> all = picture.members();
        MemberSummary summary = all.getFirst().summary();
        List<NodeIdentity> ids = List.of(self);
        var members = new MembersPublication(1, "c", ids, ids, List.of(), List.of(), List.of(), ids);
        var keys = new KeysPublication(2, "c", self, false, 1, 0, List.of(KeyChange.of(entry)));
        var ready = new ReadyPublication("c", all, List.of(), List.of(), all);
        var memberList = new MemberList(2, "c", List.of(summary));
        var keyList = new KeyList(self, List.of(entry));

        String json = codec.toString(List.of(members, keys, ready, picture, all.getFirst(), memberList, keyList));

        assertThat(json)
                .isEqualTo(JsonArray.of(
                                members.toJson(),
                                keys.toJson(),
                                ready.toJson(),
                                picture.toJson(),
                                summary.toJson(),
                                memberList.toJson(),
                                keyList.toJson())
                        .encode());
    }
}
