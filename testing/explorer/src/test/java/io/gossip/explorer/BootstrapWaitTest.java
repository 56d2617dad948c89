/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The first of three members uses consistent data as it starts. */
class BootstrapWaitTest {
    private static Future<Long> startFirst(Fleet fleet, Tolerance tolerance) {
        tolerance.applyTo(fleet.options);
        Member first = fleet.launch(fleet.newHost("data"));
        fleet.data.add(first);
        fleet.simulation.await(first.ready());
        return first.call(vertx -> vertx.sharedData().getCounter("invoice").compose(Counter::incrementAndGet));
    }

    @Test
    void anOperationWaitsForTheOtherMembers() {
        Fleet.run(1, fleet -> {
            Future<Long> operation = startFirst(fleet, Tolerance.NO_WAITS);
            fleet.simulation.sleep(ofSeconds(40));

            fleet.start(2, 0);

            assertThat(fleet.simulation.await(operation)).isOne();
            assertThat(fleet.simulation.timeline().toString()).containsOnlyOnce("(bootstrap-wait)");
            fleet.data.subList(1, 3).forEach(Member::kill);
            Future<Long> withoutQuorum = fleet.data
                    .get(0)
                    .call(vertx -> vertx.sharedData().getCounter("invoice").compose(Counter::incrementAndGet));
            assertThat(fleet.simulation.runUntil(withoutQuorum::failed, ofSeconds(6)))
                    .isTrue();
        });
    }

    @ParameterizedTest
    @CsvSource({"NONE, 5", "NO_WAITS, 125", "FULL, 180"})
    void theWaitIsBounded(Tolerance tolerance, int seconds) {
        Fleet.run(1, fleet -> {
            Future<Long> operation = startFirst(fleet, tolerance);

            assertThat(fleet.simulation.runUntil(operation::isComplete, ofSeconds(seconds - 1)))
                    .isFalse();
            assertThat(fleet.simulation.runUntil(operation::failed, ofSeconds(2)))
                    .isTrue();
        });
    }

    @Test
    void aPauseDoesNotProlongTheWait() {
        Fleet.run(1, fleet -> {
            Future<Long> operation = startFirst(fleet, Tolerance.NO_WAITS);
            fleet.simulation.sleep(ofSeconds(1));

            fleet.data.get(0).pause().endAfter(ofSeconds(100));

            assertThat(fleet.simulation.runUntil(operation::isComplete, ofSeconds(123)))
                    .isFalse();
            assertThat(fleet.simulation.runUntil(operation::failed, ofSeconds(2)))
                    .isTrue();
        });
    }

    private static Future<Long> restartFirst(DurableCluster cluster, Tolerance tolerance) {
        tolerance.applyTo(cluster.options);
        cluster.form(3);
        cluster.powerOff(0, 1, 2);
        cluster.start(0);
        return cluster.submit(0, data -> data.counter("counter").get());
    }

    @Test
    void aRestartedDurableMemberWaitsForItsFirstLeaderOnly() {
        DurableCluster.run(cluster -> {
            cluster.options.setOperationTimeout(ofSeconds(10));
            Future<Long> read = restartFirst(cluster, Tolerance.FULL);
            cluster.sleep(70);

            cluster.start(1);

            assertThat(cluster.simulation.await(read)).isEqualTo(5);
            cluster.sleep(1);
            cluster.powerOff(1);
            cluster.sleep(3);
            Future<Long> later =
                    cluster.submit(0, data -> data.counter("counter").get());
            assertThat(cluster.simulation.runUntil(later::failed, ofSeconds(11)))
                    .isTrue();
        });
    }

    @Test
    void withoutAnOperationTimeoutAStoredGroupEndsTheWait() {
        DurableCluster.run(cluster -> {
            Future<Long> read = restartFirst(cluster, Tolerance.NO_WAITS);

            assertThat(cluster.simulation.runUntil(read::failed, ofSeconds(6))).isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "NO_WAITS"})
    void aStopEndsTheWait(Tolerance tolerance) {
        Fleet.run(1, fleet -> {
            Future<Long> operation = startFirst(fleet, tolerance);
            fleet.simulation.sleep(ofSeconds(10));

            fleet.data.get(0).stop();

            assertThat(fleet.simulation.runUntil(operation::failed, ofSeconds(1)))
                    .isTrue();
        });
    }
}
