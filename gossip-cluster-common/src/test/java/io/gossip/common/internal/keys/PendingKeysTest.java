/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingKeysTest {
    private static final NodeIdentity SELF = new NodeIdentity("self", 1, GossipAddress.parse("192.0.2.1:7280"));
    private static final NodeIdentity OTHER = new NodeIdentity("other", 1, GossipAddress.parse("192.0.2.2:7280"));

    @ParameterizedTest
    @CsvSource(textBlock = """
            # state, keys,                       copy,       seconds of 100
            live,    zone=a,                     WHOLE,       3
            live,    zone=a,                     REFILLING, 100
            live,    can=resume,                 WHOLE,       0
            live,    can=resume,                 REFILLING,   0
            live,    zone=a,                     UNANSWERED, 100
            live,    '',                         FILLING,   100
            live,    '',                         WHOLE,       3
            live,    zone=a,                     FILLING,   100
            live,    protocol=1,                 WHOLE,       3
            live,    life-line=1,                FILLING,   100
            live,    life-line=1,                WHOLE,     100
            live,    peer-port=1,                WHOLE,     100
            live,    life-line=1 can=push,       FILLING,     0
            live,    can=resume,                 FILLING,     0
            live,    zone=a,            FILLING_AFTER_RESET, 100
            live,    can=push,                   REFILLING,   0
            live,    can=raft-v2,                WHOLE,     100
            live,    can=raft-v2 group-left=,    WHOLE,       0
            live,    can=raft-v2,                FILLING,   100
            live,    can=raft-v2,                TRUNCATED, 100
            live,    can=raft-v2 group=1,        REFILLING,   0
            live,    can=raft-v2 group-client=1, REFILLING,   0
            listed,  zone=a,                     REFILLING,   3
            listed,  can=resume,                 WHOLE,       0
            left,    can=raft-v2,                REFILLING,   0
            """)
    void waitsOnlyForKeysThatMayStillArrive(String state, String keys, Copy copy, int seconds) {
        MemberTable table = new MemberTable(SELF, id -> false, id -> copy, 0);
        ClusterEvent event = switch (state) {
            case "live" -> new ClusterEvent.MemberAlive(OTHER);
            case "left" -> new ClusterEvent.MemberLeft(OTHER);
            default -> new ClusterEvent.MemberDead(OTHER);
        };
        List<KeyChange> changes = Stream.of(keys.split(" ", -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split("=", -1))
                .map(entry -> new KeyChange(ReservedKeys.PREFIX + entry[0], entry[1], 1, KeyChange.Kind.SET))
                .toList();
        Member member = table.apply(List.of(event, new ClusterEvent.KeysChanged(OTHER, false, 1, 0, changes)), 0)
                .get(0)
                .member();

        assertThat(IntStream.range(0, 100).filter(at -> PendingKeys.arePending(member, SECONDS.toNanos(at))))
                .hasSize(seconds);
    }
}
