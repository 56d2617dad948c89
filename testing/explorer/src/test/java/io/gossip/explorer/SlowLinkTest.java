/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Ports;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Raft group on links with little bandwidth or a long round trip. */
@Tag("slow")
class SlowLinkTest {
    private static final int VALUE_BYTES = 20_000;
    private static final int KEYS = 200;
    private static final long STATE_BYTES = (long) KEYS * VALUE_BYTES;

    /** After 420 writes, the log has passed 8 MiB, and its start is replaced by a snapshot. The second one follows at 840. */
    @ParameterizedTest
    @CsvSource({"200, 250000, false", "200, 250000, true", "840, 250000, false", "840, 60000, true"})
    void aVoterCatchesUpAndIsPromotedOnlyThen(int writes, long bytesPerSecond, boolean losesConnections) {
        DurableCluster.run(cluster -> {
            Simulation simulation = cluster.simulation;
            cluster.options.setConsistentDataDir(null);
            cluster.form(2);
            int leader = cluster.leader(0);
            for (int i = 0; i < writes; i++) {
                String key = "k" + i % KEYS;
                cluster.call(leader, data -> data.map("m").put(key, "x".repeat(VALUE_BYTES)));
            }
            simulation.network().throttle(cluster.host(2), bytesPerSecond);
            long sentBefore = simulation.network().sentBytes();
            Duration limit = ofSeconds(3 * STATE_BYTES / bytesPerSecond / 2);
            long endNanos = simulation.nowNanos() + limit.toNanos();

            Member added = cluster.launch(2, 2);
            if (losesConnections) {
                cluster.sleep(6);
                simulation.network().connections(added.host()).forEach(Connection::reset);
            }
            while (cluster.status(leader).voters().size() < 3) {
                assertThat(simulation.nowNanos())
                        .as("promoted within %s", limit)
                        .isLessThan(endNanos);
                simulation.sleep(ofMillis(100));
            }

            assertThat(stateBytes(simulation, added)).isGreaterThan(STATE_BYTES * 9 / 10);
            assertThat(simulation.network().sentBytes() - sentBefore).isLessThan(STATE_BYTES * 3 / 2);
            simulation.await(added.ready());
            cluster.powerOff(leader);
            cluster.sleep(5);
            assertThat(cluster.add(2, 1)).isEqualTo(6);
        });
    }

    @Test
    void writesKeepUpAfterTheRoundTripHasGrown() {
        DurableCluster.run(cluster -> {
            cluster.options.setConsistentDataDir(null);
            cluster.form(3);
            int leader = cluster.leader(0);
            String value = "x".repeat(VALUE_BYTES / 2);
            cluster.call(leader, data -> data.map("m").put("k", value));
            cluster.simulation.network().delay(cluster.host(leader), ofMillis(160));

            List<Future<Void>> writes = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                writes.add(cluster.submit(leader, data -> data.map("m").put("k", value)));
                cluster.simulation.sleep(ofMillis(33));
            }
            cluster.simulation.await(() -> writes.stream().allMatch(Future::isComplete));

            assertThat(writes.stream().filter(Future::failed).count()).isZero();
        });
    }

    @Test
    void aMapIsListedAlthoughEachPageTakesSeconds() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.start(3);
            for (int i = 0; i < 30; i++) {
                String key = "k" + i;
                cluster.call(0, data -> data.map("m").put(key, "x".repeat(VALUE_BYTES)));
            }
            cluster.simulation.network().throttle(cluster.host(3), 75_000);

            assertThat(cluster.call(3, data -> data.map("m").entries()).size()).isEqualTo(30);
        });
    }

    private static long stateBytes(Simulation simulation, Member member) {
        return simulation.await(
                Ports.group(Objects.requireNonNull(member.node())).orElseThrow().bytes());
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 700})
    void aGroupFormsDespiteALongRoundTrip(int roundTripMillis) {
        DurableCluster.run(cluster -> {
            for (int host = 0; host < 3; host++) {
                cluster.simulation.network().delay(cluster.host(host), ofMillis(roundTripMillis / 4));
            }

            cluster.start(0, 1, 2);
            cluster.sleep(35);

            assertThat(cluster.add(0, 1)).isOne();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1_400, 2_000})
    void connectionsAndElectionsAdaptToARoundTripBeyondTheirTimeouts(int roundTripMillis) {
        DurableCluster.run(cluster -> {
            for (int host = 0; host < 3; host++) {
                cluster.simulation.network().delay(cluster.host(host), ofMillis(roundTripMillis / 4));
            }
            cluster.start(0, 1, 2);

            for (int i = 1; i <= 9; i++) {
                long count = cluster.call(i % 3, data -> data.counter("c").addAndGet(1));
                assertThat(count).isEqualTo(i);
            }
        });
    }
}
