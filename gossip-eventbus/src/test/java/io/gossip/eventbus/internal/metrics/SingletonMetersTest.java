/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement.State;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class SingletonMetersTest {
    private static final NodeIdentity SELF = member("self", 2);

    private static NodeIdentity member(String nodeId, int generation) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:7280"));
    }

    private static double running(State own, NodeIdentity other) {
        MeterRegistry registry = new SimpleMeterRegistry();
        new SingletonMeters(registry, Tags.empty(), SELF)
                .update(List.of(
                        new SingletonCandidateAnnouncement("job", SELF, own, 1),
                        new SingletonCandidateAnnouncement("job", other, State.RUNNING, 2)));
        return registry.get("gossip.singleton.running").gauge().value();
    }

    @Test
    void countsAnInstanceThatOverlapsWithANewerOne() {
        assertThat(running(State.RUNNING, member("other", 1))).isEqualTo(1);
    }

    @Test
    void doesNotCountTheInstanceOfAnEarlierGeneration() {
        assertThat(running(State.STANDBY, member("self", 1))).isZero();
    }
}
