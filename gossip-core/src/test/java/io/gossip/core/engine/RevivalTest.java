/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static io.gossip.core.engine.VirtualCluster.INTERVAL;
import static io.gossip.core.engine.VirtualCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what relayed heartbeats do to a member that the failure detector has just declared dead. */
class RevivalTest {
    private final VirtualCluster cluster = new VirtualCluster(11);
    private final VirtualCluster.Node observer =
            cluster.start("observer", 1, 1, Map.of(), settings -> settings.quickStart(true));
    private final VirtualCluster.ScriptedPeer silent = cluster.liveScriptedPeer(observer, 2, "silent");
    private final VirtualCluster.ScriptedPeer relay = cluster.liveScriptedPeer(observer, 3, "relay");
    private final NodeIdentity identity = silent.identity("silent", 1);
    private long relayHeartbeat = 3;

    @BeforeEach
    void theMemberIsDeclaredDead() {
        for (int round = 0; round < 50 && observer.live().contains("silent"); round++) {
            relay(3);
            cluster.run(INTERVAL);
        }
        assertThat(observer.live()).containsExactly("observer", "relay");
        observer.events.clear();
        silent.inbox.clear();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theLastHeartbeatsOfAMemberThatEndedDoNotReviveIt(int rises) {
        for (int round = 1; round <= 20; round++) {
            relay(3 + Math.min(round, rises));
            cluster.run(INTERVAL);
        }

        assertThat(observer.events).doesNotContain(new ClusterEvent.MemberAlive(identity));
    }

    @Test
    void aMemberThatRunsIsAskedAtOnceAndIsLiveWhenItResponds() {
        relay(4);
        assertThat(silent.inbox).isNotEmpty();

        silent.syn(observer, entry(identity, 5));

        assertThat(observer.live()).contains("silent");
    }

    @Test
    void aMemberThatOnlyOthersReachIsLiveWhenItsHeartbeatKeepsRising() {
        for (int heartbeat = 4; heartbeat <= 7; heartbeat++) {
            cluster.run(INTERVAL);
            relay(heartbeat);
        }

        assertThat(observer.live()).contains("silent");
    }

    private void relay(long heartbeat) {
        relay.syn(observer, entry(relay.identity("relay", 1), ++relayHeartbeat), entry(identity, heartbeat));
    }
}
