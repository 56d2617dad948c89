/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.transport.bus.BusKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedMapsTest {
    private static final long NOW = 1_000_000;
    private static final String KEY = SharedMaps.key("sessions", "s1");

    private final NodeIdentity one = member("a");
    private final NodeIdentity two = member("b");
    private final NodeIdentity three = member("c");
    private final SharedMaps maps = new SharedMaps(two);
    private long version;

    private static NodeIdentity member(String nodeId) {
        return new NodeIdentity(nodeId, 1, GossipAddress.parse("127.0.0.1:" + (int) nodeId.charAt(0)));
    }

    private static SharedEntry entry(long time, @Nullable String value) {
        return new SharedEntry(time, Long.MAX_VALUE, value);
    }

    private void written(NodeIdentity by, SharedEntry entry) {
        version++;
        KeyChange change = new KeyChange(KEY, entry.write(), version, KeyChange.Kind.SET);
        happened(new ClusterEvent.KeysChanged(by, false, version, 0, List.of(change)));
    }

    private void joined(NodeIdentity member) {
        happened(new ClusterEvent.MemberAlive(member));
        version++;
        KeyChange change = new KeyChange(BusKeys.NODE, "{}", version, KeyChange.Kind.SET);
        happened(new ClusterEvent.KeysChanged(member, false, version, 0, List.of(change)));
    }

    private void happened(ClusterEvent event) {
        maps.changed(List.of(event), NOW);
    }

    private Map<String, String> visible() {
        return maps.visible("sessions", NOW);
    }

    @Test
    void theLatestWriteHoldsWhoeverMadeIt() {
        written(one, entry(2, "x"));
        written(three, entry(1, "y"));
        assertThat(visible()).containsExactly(Map.entry("s1", "x"));

        written(three, entry(3, null));
        assertThat(visible()).isEmpty();
    }

    @Test
    void takesOverWhatItsPredecessorLeft() {
        joined(one);
        joined(three);
        written(one, entry(1, "x"));

        happened(new ClusterEvent.MemberDead(one));

        assertThat(maps.chores())
                .containsExactly(Map.entry(KEY, Optional.of(entry(1, "x").write())));
    }

    @Test
    void leavesToOthersWhatTheirPredecessorLeft() {
        joined(one);
        joined(three);
        written(three, entry(1, "x"));

        happened(new ClusterEvent.MemberLeft(three));

        assertThat(maps.chores()).isEmpty();
    }

    @Test
    void leavesNothingToAMemberThatOnlyGossips() {
        happened(new ClusterEvent.MemberAlive(one));
        joined(three);
        written(three, entry(1, "x"));

        happened(new ClusterEvent.MemberDead(three));

        assertThat(maps.chores()).containsEntry(KEY, Optional.of(entry(1, "x").write()));
    }

    @ParameterizedTest
    @CsvSource({"a, 127.0.0.1:97", "a, 127.0.0.1:1", "a2, 127.0.0.1:97"})
    void leavesNothingToTheNextRunOfTheWriter(String nodeId, String address) {
        joined(one);
        written(one, entry(1, "x"));
        joined(new NodeIdentity(nodeId, 2, GossipAddress.parse(address)));

        happened(new ClusterEvent.MemberDead(one));

        assertThat(maps.chores()).containsEntry(KEY, Optional.of(entry(1, "x").write()));
    }

    @Test
    void takesOverWhatARestartedMemberHeldBefore() {
        written(one, entry(1, "x"));

        happened(new ClusterEvent.MemberRemoved(one));

        assertThat(maps.chores()).containsKey(KEY);
        assertThat(visible()).containsEntry("s1", "x");
    }

    @Test
    void takesOverFromTwoThatDiedTogether() {
        joined(one);
        joined(three);
        written(three, entry(1, "x"));

        happened(new ClusterEvent.MemberDead(three));
        happened(new ClusterEvent.MemberDead(one));

        assertThat(maps.chores()).containsEntry(KEY, Optional.of(entry(1, "x").write()));
    }

    @Test
    void choosesBetweenWritesOfOneTimeByWhatTheySay() {
        written(one, entry(1, "x"));
        written(three, entry(1, "y"));
        assertThat(visible()).containsEntry("s1", "y");

        written(one, entry(2, "y"));
        written(three, entry(2, "x"));
        assertThat(visible()).containsEntry("s1", "y");

        written(two, entry(2, null));
        assertThat(visible()).isEmpty();
    }

    @Test
    void keepsARemovalWhileADeadMemberHasTheValue() {
        written(one, entry(1, "x"));
        happened(new ClusterEvent.MemberDead(one));
        written(two, entry(NOW << 12, null));

        maps.sweep(NOW + 3_600_000);
        assertThat(maps.chores()).isEmpty();

        happened(new ClusterEvent.MemberRemoved(one));
        maps.sweep(NOW + 3_600_000);
        assertThat(maps.chores()).containsEntry(KEY, Optional.empty());
    }

    @Test
    void missesNoEntryWhoseCopyGoesBeforeTheLaterWriteIsHere() {
        written(one, entry(1, "x"));
        happened(new ClusterEvent.KeysChanged(
                one, false, 2, 0, List.of(new KeyChange(KEY, "", 2, KeyChange.Kind.DELETED))));

        maps.sweep(NOW);
        assertThat(visible()).containsEntry("s1", "x");
        maps.sweep(NOW);
        assertThat(maps.latest(KEY)).isNull();
    }

    @Test
    void dropsWhatALaterWriteReplaces() {
        written(two, entry(1, "x"));
        written(three, entry(2, "y"));

        assertThat(maps.chores()).containsExactly(Map.entry(KEY, Optional.empty()));
    }

    @Test
    void dropsNothingThatWasWrittenAnewMeanwhile() {
        written(two, entry(1, "x"));
        written(three, entry(2, "y"));
        written(two, entry(3, "z"));

        assertThat(maps.hasChores()).isFalse();
        assertThat(visible()).containsExactly(Map.entry("s1", "z"));
    }

    @Test
    void forgetsRemovalsAfterAWhile() {
        written(two, entry(NOW << 12, null));

        maps.sweep(NOW + 1);
        assertThat(maps.chores()).isEmpty();
        maps.sweep(NOW + 600_001);
        assertThat(maps.chores()).containsExactly(Map.entry(KEY, Optional.empty()));
    }

    @Test
    void isNotMisledByMapsWhoseNamesHoldTheSeparator() {
        assertThat(SharedMaps.key("a", "b/c")).isNotEqualTo(SharedMaps.key("a/b", "c"));
    }

    @Test
    void ignoresTextThatIsNoEntry() {
        happened(new ClusterEvent.KeysChanged(
                one, false, 1, 0, List.of(new KeyChange(KEY, "strange", 1, KeyChange.Kind.SET))));

        assertThat(visible()).isEmpty();
    }
}
