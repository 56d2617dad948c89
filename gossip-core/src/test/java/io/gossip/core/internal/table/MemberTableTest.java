/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import static io.gossip.core.internal.keys.ReservedKeys.GROUP;
import static io.gossip.core.internal.keys.ReservedKeys.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberTableTest {
    private static final NodeIdentity OTHER = identity(2);

    private Copy copy = Copy.REFILLING;
    private final MemberTable table = new MemberTable(identity(5), id -> false, id -> copy, 0);
    private final Member other = apply(new ClusterEvent.MemberJoined(OTHER)).member();

    private static NodeIdentity identity(int number) {
        return new NodeIdentity("n" + number, 1, GossipAddress.parse("127.0.0.1:" + number));
    }

    private MemberEvent apply(ClusterEvent event) {
        return table.apply(List.of(event), 0).get(0);
    }

    private MemberEvent keys(boolean reset, long maxVersion, long lastGcVersion, KeyChange... changes) {
        return apply(new ClusterEvent.KeysChanged(OTHER, reset, maxVersion, lastGcVersion, List.of(changes)));
    }

    private static KeyChange set(String key, String value, long version) {
        return new KeyChange(key, value, version, KeyChange.Kind.SET);
    }

    @Test
    void anAnnouncementOutlastsAResetUntilItShouldHaveArrivedAgain() {
        keys(false, 5, 0, set(GROUP, "g", 5));

        keys(true, 20, 9, set("colour", "green", 20));
        assertThat(table.endRefills()).isEmpty();
        assertThat(other.announced(GROUP)).isEqualTo("g");

        copy = Copy.WHOLE;
        assertThat(table.endRefills())
                .containsExactly(
                        new MemberEvent.KeysChanged(other, false, List.of(), List.of(GROUP)),
                        new MemberEvent.Refilled(other));
        assertThat(other.announced(GROUP)).isNull();
        assertThat(table.endRefills()).isEmpty();
    }

    @Test
    void anAnnouncementThatDoesNotReturnAfterAnEvictionIsDropped() {
        keys(false, 5, 0, set(GROUP, "g", 5));
        copy = Copy.EVICTED;
        keys(true, 0, 0);
        copy = Copy.REFILLING;
        apply(new ClusterEvent.MemberAlive(OTHER));
        assertThat(other.announces(GROUP)).isTrue();

        copy = Copy.WHOLE;
        table.endRefills();
        assertThat(other.announces(GROUP)).isFalse();
    }

    @Test
    void onlyShortAnnouncementsOutlastAnEviction() {
        keys(false, 2, 0, set(GROUP, "g", 1), set(ZONE, "z".repeat(2_000), 2));

        keys(true, 0, 0);

        assertThat(other.announces(GROUP)).isTrue();
        assertThat(other.announces(ZONE)).isFalse();
    }

    @Test
    void aRevokedSignerHasAnEventOfItsOwn() {
        keys(false, 1, 0, set(GROUP, "g", 1));

        assertThat(keys(true, 1, 0)).isEqualTo(new MemberEvent.SignerRevoked(other));
        assertThat(other.announces(GROUP)).isFalse();
    }

    @Test
    void capabilitiesOutlastTheEvictionOfSignedKeys() {
        keys(false, 1, 0, set(ReservedKeys.CAN, "raft-v2", 1));

        keys(true, 1, 0);

        assertThat(other.announced(ReservedKeys.CAN)).isEqualTo("raft-v2");
    }

    @Test
    void aMemberStaysOnTheBusWhileItsRewrittenKeyIsInALaterPartOfAReset() {
        keys(false, 5, 0, set(ReservedKeys.BUS, "{}", 5));

        copy = Copy.WHOLE; // according to a relay that is behind
        keys(true, 600, 500, set("colour", "green", 600));

        assertThat(other.announces(ReservedKeys.BUS)).isTrue();
    }

    @Test
    void aChangedValueIsParsedAgain() {
        Member.Key<Integer> length = new Member.Key<>(ZONE, value -> value == null ? -1 : value.length());
        assertThat(other.announced(length)).isEqualTo(-1);
        keys(false, 1, 0, set(ZONE, "a", 1));
        assertThat(other.announced(length)).isEqualTo(1);
        keys(false, 2, 0, set(ZONE, "ab", 2));
        assertThat(other.announced(length)).isEqualTo(2);
    }

    @Test
    void keepsALimitedNumberOfAnnouncementsAndNoOtherKeys() {
        keys(false, 2, 0, set("colour", "", 1), set("gossip:map/key", "", 2));
        IntStream.range(3, 200).forEach(i -> keys(false, i, 0, set("gossip:" + i, "", i)));

        assertThat(other.announces("colour") || other.announces("gossip:map/key"))
                .isFalse();
        assertThat(IntStream.range(3, 200).filter(i -> other.announces("gossip:" + i)))
                .hasSize(64);
    }

    @Test
    void aLongPauseEndsWhenTheMemberIsDeclaredDead() {
        apply(new ClusterEvent.MemberAlive(OTHER));
        table.setPause(OTHER, Pause.LONG, 0);
        assertThat(other.isLiveOrPaused()).isTrue();

        apply(new ClusterEvent.MemberDead(OTHER));

        assertThat(other.isLiveOrPaused()).isFalse();
        assertThat(other.pause()).isEqualTo(Pause.NONE);
    }

    @Test
    void aLaterGenerationThatWasSeenFirstReplacesAMemberOnlyAfterAFurtherHeartbeat() {
        AtomicBoolean isSilent = new AtomicBoolean(true);
        Copies copies = new Copies() {
            @Override
            public Copy copy(NodeIdentity member) {
                return Copy.WHOLE;
            }

            @Override
            public boolean fellSilentBefore(NodeIdentity member, NodeIdentity second) {
                return isSilent.get();
            }
        };
        MemberTable members = new MemberTable(identity(5), id -> true, copies, 0);
        for (NodeIdentity identity : List.of(new NodeIdentity("later", 2, OTHER.gossipAddress()), OTHER)) {
            members.apply(List.of(new ClusterEvent.MemberJoined(identity), new ClusterEvent.MemberAlive(identity)), 0);
        }
        Member dead = members.apply(List.of(new ClusterEvent.MemberDead(OTHER)), 0)
                .get(0)
                .member();
        assertThat(members.concludeAfterHeartbeats()).isFalse();
        assertThat(dead.isProbablyGone()).isFalse();

        isSilent.set(false);

        assertThat(members.concludeAfterHeartbeats()).isTrue();
        assertThat(dead.wasReplaced()).isTrue();
        assertThat(members.concludeAfterHeartbeats()).isFalse();
    }

    @Test
    void remembersOnlyTheMembersThatWereRemovedLast() {
        for (int i = 10; i <= 10 + MemberTable.MAX_REMOVED; i++) {
            apply(new ClusterEvent.MemberJoined(identity(i)));
            apply(new ClusterEvent.MemberRemoved(identity(i)));
        }

        assertThat(table.named(identity(10).toString())).isNull();
        assertThat(table.named(identity(11).toString())).isNotNull();
        assertThat(table.remembered()).hasSize(2 + MemberTable.MAX_REMOVED);
    }

    @Test
    void listsTheOthersFromThisNodeInBothDirections() {
        apply(new ClusterEvent.MemberJoined(identity(6)));
        apply(new ClusterEvent.MemberJoined(identity(7)));

        assertThat(table.others(true).map(Member::identity)).containsExactly(identity(6), identity(7), OTHER);
        assertThat(table.others(false).map(Member::identity)).containsExactly(OTHER, identity(7), identity(6));
    }
}
