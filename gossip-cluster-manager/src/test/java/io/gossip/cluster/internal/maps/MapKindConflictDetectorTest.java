/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import static io.gossip.cluster.internal.maps.MapKindConflictDetector.CONSISTENT_KEY;
import static io.gossip.cluster.internal.maps.MapKindConflictDetector.EVENTUAL_KEY_PREFIX;
import static io.gossip.cluster.internal.maps.MapKindConflictDetector.WEB_SESSIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MapKindConflictDetectorTest {
    private static final NodeIdentity SELF = identity("self", 1, 1);
    private static final NodeIdentity OTHER = identity("other", 1, 2);

    private final MemberTable members = new MemberTable(SELF, id -> false, 0);
    private final MapKindConflictDetector conflicts = new MapKindConflictDetector(members);

    private static NodeIdentity identity(String nodeId, long generation, int port) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:" + port));
    }

    private void apply(ClusterEvent... events) {
        conflicts.changed(members.apply(List.of(events), 0));
    }

    private static ClusterEvent keysOfOther(String... keys) {
        List<KeyChange> changes = Stream.of(keys)
                .map(key -> new KeyChange(key, "", 1, KeyChange.Kind.SET))
                .toList();
        return new ClusterEvent.KeysChanged(OTHER, false, 1, 0, changes);
    }

    private void otherJoinsWith(String... keys) {
        apply(new ClusterEvent.MemberAlive(OTHER), keysOfOther(keys));
    }

    @Test
    void aMemberWithAnEmptyListClaimsTheWebSessionsToo() {
        otherJoinsWith(EventBusReservedKeys.NODE, CONSISTENT_KEY);

        assertThat(conflicts.conflictOfUnlistedMap(WEB_SESSIONS)).isPresent();
    }

    @Test
    void aVoteInTheGroupClaimsNothing() {
        otherJoinsWith(EventBusReservedKeys.NODE, ReservedKeys.GROUP);

        assertThat(conflicts.conflictOfUnlistedMap("orders")).isEmpty();
    }

    @Test
    void aNodeWithoutAClusterManagerClaimsNothing() {
        otherJoinsWith(ReservedKeys.GROUP);

        assertThat(conflicts.conflictOfUnlistedMap("orders")).isEmpty();
    }

    @Test
    void aMemberThatWasNeverSeenLiveClaimsNothing() {
        apply(new ClusterEvent.MemberJoined(OTHER), keysOfOther(EventBusReservedKeys.NODE, CONSISTENT_KEY));

        assertThat(conflicts.conflictOfUnlistedMap("orders")).isEmpty();
    }

    @Test
    void aSilentMemberKeepsItsConsistentMapsEvenIfItsKeysAreEvicted() {
        otherJoinsWith(EventBusReservedKeys.NODE, CONSISTENT_KEY);

        apply(new ClusterEvent.MemberDead(OTHER), new ClusterEvent.KeysChanged(OTHER, true, 0, 0, List.of()));

        assertThat(conflicts.conflictOfUnlistedMap("orders").orElseThrow()).contains("gossip remove");
    }

    @Test
    void aSilentMemberDoesNotBlockConsistentMaps() {
        otherJoinsWith(EVENTUAL_KEY_PREFIX + "cache", EventBusReservedKeys.NODE);
        assertThat(conflicts.conflictOfConsistentMap("cache")).isPresent();

        apply(new ClusterEvent.MemberDead(OTHER));

        assertThat(conflicts.conflictOfConsistentMap("cache")).isEmpty();
    }

    static Stream<ClusterEvent> ends() {
        KeyChange gone = new KeyChange(ReservedKeys.GONE, "third\n" + OTHER, 1, KeyChange.Kind.SET);
        return Stream.of(
                new ClusterEvent.MemberLeft(OTHER),
                new ClusterEvent.MemberRemoved(OTHER),
                new ClusterEvent.MemberAlive(identity("other", 2, 3)),
                new ClusterEvent.MemberAlive(identity("renamed", 2, 2)),
                new ClusterEvent.KeysChanged(SELF, false, 1, 0, List.of(gone)),
                new ClusterEvent.KeysChanged(OTHER, true, 1, 0, List.of()));
    }

    @ParameterizedTest
    @MethodSource("ends")
    void aConflictEndsWhenTheSilentMemberIsKnownToBeOut(ClusterEvent end) {
        otherJoinsWith(EventBusReservedKeys.NODE, CONSISTENT_KEY);
        apply(new ClusterEvent.MemberDead(OTHER), new ClusterEvent.MemberAlive(identity("unrelated", 2, 4)));
        assertThat(conflicts.conflictOfUnlistedMap("orders")).isPresent();

        apply(end);

        assertThat(conflicts.conflictOfUnlistedMap("orders")).isEmpty();
    }
}
