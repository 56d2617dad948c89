/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three members with a tenth of a core each. Each increments a counter once a second from its start on, and never retries. */
class StarvedIT {
    private static final int PERCENT = Scale.of("cpuPercent", 10, 10);
    private static final int SECONDS = Scale.of("starvedSeconds", 20, 120);

    private final List<CompletableFuture<MemberHandle.Response>> increments = new ArrayList<>();
    private final LongAccumulator slowestNanos = new LongAccumulator(Math::max, 0);

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void startsAndServesACounterWithoutAFailure() throws IOException {
        try (CpuLimits limits = new CpuLimits();
                ProcessCluster cluster = new ProcessCluster("starved", 3, ProcessCluster.OPTIMIZING_COMPILER)) {
            List<List<String>> wrappers =
                    List.of(limits.wrapper(PERCENT), limits.wrapper(PERCENT), limits.wrapper(PERCENT));
            cluster.setWrappers(host -> wrappers.get(host - 1));
            long startNanos = System.nanoTime();
            List<MemberHandle> members = cluster.start(List.of(1, 2, 3));
            while (!members.stream().allMatch(MemberHandle::isReady)) {
                assertThat(Timing.secondsSince(startNanos))
                        .as("seconds until all have started")
                        .isLessThan(360);
                countForASecond(members);
            }
            cluster.reportTime("all have started", startNanos);

            for (int second = 0; second < SECONDS; second++) {
                countForASecond(members);
            }

            List<MemberHandle.Response> responses = increments.stream()
                    .map(sent -> Await.result("an increment", sent))
                    .toList();
            cluster.report(responses.size() + " increments, of which the slowest took " + slowestNanos.get() / 1_000_000
                    + " ms; elections: "
                    + members.stream()
                            .mapToInt(member -> member.elections().size())
                            .sum());
            assertThat(responses)
                    .filteredOn(response -> response.failure() != null)
                    .isEmpty();
            assertThat(responses.stream()
                            .map(response -> response.result().getLong("value"))
                            .sorted()
                            .toList())
                    .isEqualTo(
                            LongStream.rangeClosed(1, responses.size()).boxed().toList());
        }
    }

    private void countForASecond(List<MemberHandle> members) {
        assertThat(members).noneMatch(MemberHandle::hasEnded);
        long sentNanos = System.nanoTime();
        for (MemberHandle member : members) {
            if (member.isReady()) {
                increments.add(member.submit(Operation.Kind.ADD, "served", 1, 0)
                        .whenComplete((response, failure) -> slowestNanos.accumulate(System.nanoTime() - sentNanos)));
            }
        }
        Timing.pass(Duration.ofSeconds(1));
    }
}
