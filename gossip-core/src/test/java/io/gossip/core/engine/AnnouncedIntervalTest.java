/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.keys.ReservedKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class AnnouncedIntervalTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<VirtualCluster.Node> nodes = new ArrayList<>();

    private void startAll(int count, String abilities, UnaryOperator<GossipConfig.Builder> settings) {
        for (int port = 1; port <= count; port++) {
            VirtualCluster.Node node = cluster.start(
                    "n" + (100 + port),
                    1,
                    port,
                    Map.of(),
                    common -> settings.apply(common.quickStart(true)
                            .gossipInterval(SECOND)
                            .detector(new DetectorSettings(8, 1_000, Duration.ofSeconds(10), Duration.ofSeconds(5)))),
                    1);
            node.with(access -> access.setReserved(ReservedKeys.CAN, Optional.of(abilities)));
            nodes.add(node);
        }
    }

    /** Returns how long all others take to detect the crash of the last member, ten seconds after its start. */
    private Duration detectionOfTheLast() {
        cluster.run(Duration.ofSeconds(10));
        VirtualCluster.Node victim = nodes.get(nodes.size() - 1);
        victim.stop();
        return cluster.runUntil(
                () -> nodes.stream()
                        .filter(node -> node.running)
                        .noneMatch(
                                node -> node.live().contains(victim.identity().nodeId())),
                Duration.ofMinutes(1));
    }

    @Test
    void theCrashOfAYoungMemberIsNoticedAsSoonAsThatOfAnOldOne() {
        startAll(20, "push,receipts,interval=1000", settings -> settings);

        assertThat(detectionOfTheLast()).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void longAnnouncedIntervalDoesNotExtendTimeout() {
        startAll(20, "interval=600000", settings -> settings);

        assertThat(detectionOfTheLast()).isBetween(Duration.ofSeconds(12), Duration.ofSeconds(35));
    }

    @Test
    void observerWithLongerIntervalUsesItsOwn() {
        startAll(3, "interval=1", settings -> settings);
        cluster.run(Duration.ofSeconds(60));

        for (VirtualCluster.Node node : nodes) {
            assertThat(node.live()).hasSize(3);
            assertThat(node.events).noneMatch(event -> event instanceof ClusterEvent.MemberDead);
        }
    }

    @Test
    void referenceModeIgnoresAnnouncedInterval() {
        startAll(
                20,
                "interval=1000",
                settings -> settings.detector(DetectorSettings.DEFAULT.with(DetectorRule.REFERENCE)));

        assertThat(detectionOfTheLast()).isGreaterThan(Duration.ofSeconds(10));
    }

    @Test
    void announcesChangedInterval() {
        startAll(2, "interval=1000", settings -> settings);
        cluster.run(Duration.ofSeconds(2));

        VirtualCluster.Node node = nodes.get(1);
        node.reconfigure(settings -> settings.gossipInterval(Duration.ofMillis(500)));
        cluster.run(Duration.ofSeconds(2));

        assertThat(nodes.get(0).valueOf(node, ReservedKeys.CAN)).isEqualTo("interval=500");
    }
}
