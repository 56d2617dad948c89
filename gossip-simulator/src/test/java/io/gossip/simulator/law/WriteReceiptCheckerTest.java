/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteReceiptCheckerTest {
    private static final NodeSnapshot WRITER = node("writer", 1, 5);
    private static final NodeSnapshot READER = node("reader", 2, 0);

    private final ActiveInvariantWaivers waivers = new ActiveInvariantWaivers(2, Set.of(), Set.of());
    private final ViolationLog log = new ViolationLog(waivers);
    private final WriteHistoryTable histories = new WriteHistoryTable();
    private final WriteReceiptChecker law = new WriteReceiptChecker(log, waivers, histories);

    private static NodeSnapshot node(String id, int port, long maxVersion) {
        NodeIdentity identity = new NodeIdentity(id, 1, GossipAddress.parse("127.0.0.1:" + port));
        return new NodeSnapshot(identity, 1, List.of(), maxVersion, 0);
    }

    @ParameterizedTest(name = "reader has version {0} of 5, listed as missing: {1}")
    @CsvSource({"4, false, 1", "4, true, 0", "5, false, 0"})
    void reportsAReaderThatLacksTheWriteAndIsNotListedAsMissing(long version, boolean isMissing, int violations) {
        histories.started(READER);
        law.watch(READER.identity());
        List<MemberSnapshot> members =
                List.of(new MemberSnapshot(READER, MemberState.LIVE), new MemberSnapshot(WRITER, MemberState.LIVE));
        ClusterSnapshot snapshot = new ClusterSnapshot("test", WRITER.identity(), members, List.of());
        long id = law.awaits(snapshot, Duration.ofSeconds(1)).id();

        law.changed(READER.identity(), new ClusterEvent.KeysChanged(WRITER.identity(), false, version, 0, List.of()));
        law.settled(new Effect.KnowledgeSettled(id, isMissing ? Set.of(READER.identity()) : Set.of()));

        assertThat(log.count()).isEqualTo(violations);
    }
}
