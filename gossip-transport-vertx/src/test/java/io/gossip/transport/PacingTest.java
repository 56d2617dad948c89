/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.logging.RecordingLogger;
import io.gossip.transport.internal.startup.NodeIdGenerator;
import io.gossip.transport.internal.timer.GossipRoundScheduler;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests the scheduling of rounds, the rate limit of log lines, and generated node ids. */
class PacingTest {
    private static final long INTERVAL = 1_000_000_000;

    @Test
    void putsRoundsOneIntervalApartHoweverLongTheyTake() {
        assertThat(GossipRoundScheduler.nextDueNanos(100, 100 + INTERVAL / 3, INTERVAL, 0.5))
                .isEqualTo(100 + INTERVAL);
    }

    @Test
    void aChangedIntervalCountsFromTheLastRound() {
        long now = 100 + INTERVAL / 2;
        assertThat(GossipRoundScheduler.changedDueNanos(100, now, INTERVAL, 0.5))
                .isEqualTo(100 + INTERVAL);
        assertThat(GossipRoundScheduler.changedDueNanos(100, now, INTERVAL / 4, 0.5))
                .isEqualTo(now);
    }

    @Test
    void skipsTheRoundsMissedInAStall() {
        long now = 100 + 7 * INTERVAL / 2;
        assertThat(GossipRoundScheduler.nextDueNanos(100, now, INTERVAL, 0.5)).isEqualTo(now + INTERVAL);
    }

    @Test
    void variesTheIntervalByAtMostATenthAroundItsMean() {
        assertThat(GossipRoundScheduler.nextDueNanos(0, 0, INTERVAL, 0)).isEqualTo(950_000_000);
        assertThat(GossipRoundScheduler.nextDueNanos(0, 0, INTERVAL, 1)).isEqualTo(1_050_000_000);
    }

    @Test
    void survivesTheWrapOfTheNanosecondClock() {
        long due = Long.MAX_VALUE - INTERVAL / 2;
        assertThat(GossipRoundScheduler.nextDueNanos(due, due + 5, INTERVAL, 0.5) - due)
                .isEqualTo(INTERVAL);
    }

    @Test
    void logsOneLinePerSubjectAndPeriodAndCountsTheRest() {
        AtomicLong now = new AtomicLong(-5);
        RecordingLogger logger = new RecordingLogger();
        RateLimitedLog log = new RateLimitedLog(logger, now::get, 100);
        for (int i = 0; i < 10; i++) {
            log.log(Level.WARNING, "a", () -> "a happened");
        }
        log.log(Level.INFO, "b", () -> "b happened");
        now.addAndGet(100);
        log.log(Level.WARNING, "a", () -> "a happened");
        now.addAndGet(100);
        log.log(Level.WARNING, "a", () -> "a happened");
        assertThat(logger.lines)
                .containsExactly(
                        "WARNING a happened",
                        "INFO b happened",
                        "WARNING a happened (and 9 more like it since the last line)",
                        "WARNING a happened");
    }

    @Test
    void namesNodesReadablyAndDifferently() {
        RandomGenerator random = TestRandom.create();
        GossipAddress address = GossipAddress.parse("[::1]:10000");
        Set<String> names = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            names.add(NodeIdGenerator.generate(address, random));
        }
        assertThat(names).allMatch(name -> name.matches("server:\\[::1]:10000-[a-z]+-[a-z]+-[a-z]+"));
        // 50 draws from 2^18 collide once in 200 runs, twice in 80,000.
        assertThat(names).hasSizeGreaterThanOrEqualTo(48);
    }

    @Test
    void jitterVisitsAllSlotsAndVariesIntervalByAtMostATenth() {
        RandomGenerator random = new SplittableRandom(7);
        Set<Long> gaps = new HashSet<>();
        Set<Long> moments = new HashSet<>();
        GossipRoundScheduler.Schedule turn = new GossipRoundScheduler.Schedule(0, 0, 0);
        for (int round = 0; round < 10_000; round++) {
            GossipRoundScheduler.Schedule next = GossipRoundScheduler.Schedule.after(
                    turn.dueNanos(), turn.runNanos(), INTERVAL, random.nextDouble());
            gaps.add(next.runNanos() - turn.runNanos());
            moments.add(next.runNanos() % INTERVAL);
            turn = next;
        }
        assertThat(gaps).containsExactlyInAnyOrder(900_000_000L, INTERVAL, 1_100_000_000L);
        assertThat(moments).hasSize(10);
    }

    @Test
    void aChangedIntervalCountsFromARoundThatRanEarlyAndNotFromItsDueTime() {
        assertThat(GossipRoundScheduler.Schedule.after(40_000_000, 100, INTERVAL, 0.5)
                        .lastNanos())
                .isEqualTo(100);
        assertThat(GossipRoundScheduler.Schedule.after(-40_000_000, 100, INTERVAL, 0.5)
                        .lastNanos())
                .isEqualTo(-40_000_000);
    }

    @Test
    void roundsRunInTenSlotsPerInterval() {
        assertThat(GossipRoundScheduler.nearestSlot(7 * INTERVAL + 49_000_000, INTERVAL))
                .isEqualTo(7 * INTERVAL);
        assertThat(GossipRoundScheduler.nearestSlot(51_000_000, INTERVAL)).isEqualTo(100_000_000);
        assertThat(GossipRoundScheduler.nearestSlot(-51_000_000, INTERVAL)).isEqualTo(-100_000_000);
        assertThat(GossipRoundScheduler.nearestSlot(Long.MAX_VALUE, INTERVAL) - Long.MAX_VALUE)
                .isBetween(-50_000_000L, 50_000_000L);
    }
}
