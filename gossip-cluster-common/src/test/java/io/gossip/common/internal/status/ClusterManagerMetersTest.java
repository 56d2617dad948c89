/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import static io.gossip.common.internal.status.ClusterManagerMeters.MAX_MAP_NAMES;
import static io.gossip.common.internal.status.ClusterManagerMeters.MAX_NAME_CHARS;
import static io.gossip.common.internal.status.ClusterManagerMeters.OTHER_MAPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterManagerMetersTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final ClusterManagerMeters meters = newMeters();

    private ClusterManagerMeters newMeters() {
        return new ClusterManagerMeters(registry, "shop", Optional::empty, () -> new BusUsage(800, 6));
    }

    private static ClusterManagerStatus status(List<Problem> problems, List<MapUsage> maps) {
        return new ClusterManagerStatus(problems, maps, 700, 1_000, List.of("a", "b"), 5, Map.of(Operation.WRITE, 4L));
    }

    private double value(String name, String... tags) {
        return registry.get(name)
                .tag("cluster", "shop")
                .tags(tags)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    @Test
    void exportsEveryValueOfTheStatus() {
        meters.update(status(List.of(), List.of(new MapUsage("sessions", 3, 650))));

        assertThat(value("gossip.map.entries", "map", "sessions")).isEqualTo(3);
        assertThat(value("gossip.map.bytes", "map", "sessions")).isEqualTo(650);
        assertThat(value("gossip.maps.used.bytes")).isEqualTo(700);
        assertThat(value("gossip.maps.limit.bytes")).isEqualTo(1_000);
        assertThat(value("gossip.maps.lagging.members")).isEqualTo(2);
        assertThat(value("gossip.maps.rejected.writes")).isEqualTo(5);
        assertThat(value("gossip.bus.queued.bytes")).isEqualTo(800);
        assertThat(value("gossip.bus.rejected.messages")).isEqualTo(6);
        assertThat(value("gossip.manager.timeouts", "operation", "write")).isEqualTo(4);
        assertThat(value("gossip.manager.timeouts", "operation", "join")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSurvivorRestoresMetersThatACompositeRegistryShares(boolean closesComposite) {
        ClusterManagerMeters outer = new ClusterManagerMeters(
                new CompositeMeterRegistry().add(registry), "shop", Optional::empty, () -> new BusUsage(800, 6));
        ClusterManagerStatus status = status(List.of(), List.of(new MapUsage("sessions", 3, 650)));
        meters.update(status);
        outer.update(status);

        (closesComposite ? outer : meters).close();
        (closesComposite ? meters : outer).update(status);

        assertThat(value("gossip.manager.up")).isEqualTo(1);
        assertThat(value("gossip.map.entries", "map", "sessions")).isEqualTo(3);
        (closesComposite ? meters : outer).close();
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void distinguishesHealthyDegradedAndDown() {
        assertThat(upAndDegraded(List.of())).containsExactly(1.0, 0.0);
        assertThat(upAndDegraded(List.of(new Problem(Kind.MAP_FULL, "full")))).containsExactly(1.0, 1.0);
        assertThat(upAndDegraded(List.of(new Problem(Kind.MISSING_DATA, "gap"))))
                .containsExactly(0.0, 0.0);
        assertThat(value("gossip.manager.problem", "kind", "missing_data")).isEqualTo(1);
        assertThat(value("gossip.manager.problem", "kind", "map_full")).isZero();
    }

    private List<Double> upAndDegraded(List<Problem> problems) {
        meters.update(status(problems, List.of()));
        return List.of(value("gossip.manager.up"), value("gossip.manager.degraded"));
    }

    @Test
    void generatedMapNamesDoNotAddSeriesWithoutBound() {
        for (int round = 0; round < 5; round++) {
            String prefix = "round-" + round + "-";
            meters.update(status(
                    List.of(),
                    IntStream.range(0, 80)
                            .mapToObj(i -> new MapUsage(prefix + i, 1, 10))
                            .toList()));

            assertThat(registry.get("gossip.map.entries").gauges()).hasSize(MAX_MAP_NAMES + 1);
            assertThat(value("gossip.map.entries", "map", "round-0-0")).isEqualTo(round == 0 ? 1 : 0);
            assertThat(value("gossip.map.entries", "map", OTHER_MAPS)).isEqualTo(round == 0 ? 80 - MAX_MAP_NAMES : 80);
        }
    }

    @Test
    void sumsMapsWhoseNamesAreUnfitForATag() {
        meters.update(status(
                List.of(),
                List.of(
                        new MapUsage(OTHER_MAPS, 1, 10),
                        new MapUsage("x".repeat(MAX_NAME_CHARS + 1), 2, 20),
                        new MapUsage(String.valueOf((char) 0xd800), 4, 40))));

        assertThat(registry.get("gossip.map.bytes").gauges()).hasSize(1);
        assertThat(value("gossip.map.bytes", "map", OTHER_MAPS)).isEqualTo(70);
    }

    @Test
    void aSecondInstanceTakesOverWhenTheFirstIsClosed() {
        ClusterManagerStatus status = status(List.of(), List.of(new MapUsage("sessions", 3, 650)));
        ClusterManagerMeters second = newMeters();
        ClusterManagerMeters third = newMeters();
        List.of(meters, second, third).forEach(each -> each.update(status));

        third.close();
        assertThat(value("gossip.map.entries", "map", "sessions")).isEqualTo(3);

        meters.close();
        meters.update(status);
        assertThat(registry.getMeters()).isEmpty();

        second.update(status);
        assertThat(value("gossip.map.entries", "map", "sessions")).isEqualTo(3);
        second.close();
    }
}
