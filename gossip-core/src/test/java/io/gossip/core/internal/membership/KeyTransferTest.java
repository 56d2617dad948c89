/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.ReplicaGrowthLimit;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyTransferTest {
    private static final ReplicaGrowthLimit FULL = new ReplicaGrowthLimit() {
        @Override
        public boolean admits(String key, long growthBytes) {
            return false;
        }

        @Override
        public boolean tryRescan() {
            return false;
        }
    };

    private final NodeState node = new NodeState(new NodeIdentity("a", 1, GossipAddress.parse("192.0.2.1:7280")));
    private final KeyTransfer transfer = new KeyTransfer(node);

    @ParameterizedTest
    @CsvSource(textBlock = """
            admit:0,                                             UNASKED
            admit:0 ask,                                         UNASKED
            admit:0 ask ask relay:0 rounds:100,                  UNANSWERED
            admit:9 ask ask,                                     UNANSWERED
            admit:0 ask ask respond,                             WHOLE
            admit:0 relay:9,                                     FILLING
            admit:9 ask ask have:4,                              FILLING
            admit:9 have:9,                                      WHOLE
            admit:9 have:9 owner:12,                             WHOLE
            admit:4 owner:9 relay:4 have:4,                      FILLING
            admit:-1 have:9,                                     FILLING
            admit:-1 have:9 owner:9,                             WHOLE
            admit:9 cap:9,                                       TRUNCATED
            admit:9 reset:5 have:7,                              FILLING_AFTER_RESET
            admit:9 reset:5 have:9,                              REFILLING
            # A refill needs a witness that is not behind.
            reset:5 have:7 rounds:100,                           REFILLING
            reset:5 have:7 owner:6,                              REFILLING
            reset:5 have:3 relay:3 rounds:5,                     REFILLING
            reset:5 have:7 owner:7,                              WHOLE
            reset:5 have:7 owner:7 owner:9,                      WHOLE
            reset:5 have:7 owner:7 reset:8 have:9,               REFILLING
            reset:5 have:7 relay:7 rounds:4,                     REFILLING
            reset:5 have:7 relay:7 rounds:5,                     WHOLE
            reset:5 have:7 relay:7 owner:9 rounds:5,             REFILLING
            reset:5 owner:9 cap:7,                               REFILLING
            reset:5 owner:9 cap:9,                               TRUNCATED
            # Only a relayed target expires.
            reset:5 have:7 relay:-1 owner:7,                     WHOLE
            reset:5 have:7 relay:-1 rounds:50 relay:7 rounds:5,  REFILLING
            reset:5 have:7 relay:-1 rounds:60 relay:7 rounds:5,  WHOLE
            reset:5 have:7 owner:9 rounds:60 relay:7 rounds:5,   REFILLING
            # After an eviction, the copy must reach its former version.
            release:9 have:7 relay:7 rounds:5,                   REFILLING
            release:9 have:9 relay:9 rounds:5,                   WHOLE
            """)
    void theObservationsDecideTheStateOfTheCopy(String observations, Copy expected) {
        for (String observation : observations.split(" ", -1)) {
            String[] words = observation.split(":", -1);
            observe(words[0], words.length == 1 ? 0 : Long.parseLong(words[1]));
        }

        assertThat(transfer.copy()).isEqualTo(expected);
    }

    private void observe(String what, long number) {
        switch (what) {
            case "admit" -> transfer.admitted(number);
            case "ask" -> transfer.asked();
            case "respond" -> transfer.responded();
            case "owner" -> transfer.shown(number, true);
            case "relay" -> transfer.shown(number, false);
            case "rounds" -> LongStream.range(0, number).forEach(round -> transfer.roundBegins());
            case "have" -> node.apply(upTo(number), 0);
            case "cap" -> node.applyWithin(upTo(number), FULL, 0);
            case "release" -> transfer.emptied(number);
            case "reset" -> {
                node.discard(number, 0);
                transfer.emptied(0);
            }
            default -> throw new IllegalArgumentException(what);
        }
    }

    private NodeDelta upTo(long version) {
        KeyMutation entry = new KeyMutation("key", "value", version, EntryStatus.SET);
        return new NodeDelta(node.identity(), node.lastGcVersion(), node.maxVersion(), List.of(entry), version);
    }
}
