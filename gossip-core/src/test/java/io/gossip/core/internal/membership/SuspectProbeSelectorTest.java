/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.detection.PhiAccrualDetector;
import io.gossip.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SuspectProbeSelectorTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final GossipConfig config =
            GossipConfig.builder(identity("self"), "c").build();
    private final double threshold = config.detector().phiThreshold();
    private final PhiAccrualDetector detector = new PhiAccrualDetector(config.detector());
    private final SuspectProbeSelector suspects = new SuspectProbeSelector(detector);
    private final ClusterState cluster = new ClusterState();
    private final List<TrackedMember> members =
            IntStream.range(0, 6).mapToObj(i -> member("m" + i)).toList();

    private static NodeIdentity identity(String nodeId) {
        return new NodeIdentity(nodeId, 1, GossipAddress.parse("127.0.0.1:7000"));
    }

    private TrackedMember member(String nodeId) {
        TrackedMember member = new TrackedMember(cluster.create(identity(nodeId)), TrackedMember.Origin.VERIFIED, 0, 0);
        detector.begin(member.slot());
        for (int second = 0; second < 5; second++) {
            detector.signOfLife(member.slot(), second * SECOND);
        }
        return member;
    }

    /** Runs one sweep, in which later members of the list have a higher phi. */
    private List<String> askedInOneRound() {
        suspects.begin(config);
        for (int i = 0; i < members.size(); i++) {
            suspects.consider(members.get(i), threshold * (0.95 + i * 0.001));
        }
        return suspects.toProbe().stream()
                .map(member -> member.identity().nodeId())
                .toList();
    }

    @Test
    void probesHighestPhiFirst() {
        assertThat(askedInOneRound()).containsExactlyInAnyOrder("m5", "m4");
    }

    @Test
    void probesEachSuspectOnceBeforeAnyTwice() {
        List<String> asked = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            asked.addAll(askedInOneRound());
        }

        assertThat(asked).containsExactlyInAnyOrder("m0", "m1", "m2", "m3", "m4", "m5");
        assertThat(askedInOneRound()).containsExactlyInAnyOrder("m5", "m4");
    }
}
