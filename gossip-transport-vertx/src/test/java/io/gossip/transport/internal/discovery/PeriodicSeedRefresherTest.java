/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.environment.NoSuchHostException;
import io.gossip.transport.internal.logging.RecordingLogger;
import io.gossip.transport.internal.timer.ManualTimers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodicSeedRefresherTest {
    private static final byte[] IP_1 = {10, 0, 0, 1};
    private static final byte[] IP_2 = {10, 0, 0, 2};

    private final Map<String, Future<List<byte[]>>> answers = new HashMap<>();
    private final List<String> lookups = new ArrayList<>();
    private @Nullable FaultTolerantSeedFetcher seedPoller;
    private final ManualTimers timers = new ManualTimers();
    private final RecordingLogger logger = new RecordingLogger();
    private final List<Set<GossipAddress>> reported = new ArrayList<>();

    @Test
    void usesLiteralsAsTheyAreAndNeverLooksAnythingUp() {
        PeriodicSeedRefresher seeds = refresh(60_000, "10.0.0.9:1", "[::1]:2");
        assertThat(seeds.start(reported::add).isComplete()).isTrue();
        assertThat(reported).containsExactly(Set.of(address("10.0.0.9:1"), address("[::1]:2")));
        assertThat(timers.delays()).isEmpty();
    }

    @Test
    void makesAllAddressesOfAHostSeedNodes() {
        answer("seed", IP_1, IP_2);
        refresh(60_000, "10.0.0.9:1", "seed:5").start(reported::add);
        assertThat(reported.get(reported.size() - 1))
                .containsExactlyInAnyOrder(address("10.0.0.9:1"), address("10.0.0.1:5"), address("10.0.0.2:5"));
    }

    @Test
    void startCompletesWhenAllNamesWereLookedUp() {
        Promise<List<byte[]>> slow = Promise.promise();
        answers.put("slow", slow.future());
        answer("seed", IP_1);
        Future<Void> ready = refresh(60_000, "slow:5", "seed:5").start(reported::add);
        assertThat(ready.isComplete()).isFalse();
        slow.fail("timeout");
        assertThat(ready.succeeded()).isTrue();
        assertThat(reported).containsExactly(Set.of(address("10.0.0.1:5")));
    }

    @Test
    void usesEachNameAsSoonAsItResolves() {
        supply(List.of(Promise.<List<String>>promise().future()));
        answers.put("slow", Promise.<List<byte[]>>promise().future());
        answer("seed", IP_1);
        refresh(60_000, "slow:5", "seed:5").start(reported::add);
        assertThat(reported).containsExactly(Set.of(address("10.0.0.1:5")));
    }

    @Test
    void aRefreshStartsALookupUnlessOneIsInProgress() {
        answer("seed", IP_1);
        PeriodicSeedRefresher seeds = refresh(60_000, "seed:5");
        seeds.start(reported::add);
        Promise<List<byte[]>> slow = Promise.promise();
        answers.put("seed", slow.future());

        seeds.refresh();
        Future<Void> refreshed = seeds.refresh();

        assertThat(lookups).hasSize(2);
        assertThat(refreshed.isComplete()).isFalse();
        slow.complete(List.of(IP_2));
        assertThat(refreshed.succeeded()).isTrue();
        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.2:5")));
        assertThat(timers.delays()).hasSize(1);
    }

    @Test
    void confirmsAnAddressAtMostOnceASecond() {
        AtomicInteger polls = new AtomicInteger();
        seedPoller = new FaultTolerantSeedFetcher(
                () -> {
                    polls.incrementAndGet();
                    return Future.succeededFuture(List.of("10.0.0.1:5"));
                },
                timers,
                logger);
        answer("seed", IP_1);
        PeriodicSeedRefresher seeds = refresh(60_000, "seed:5");
        seeds.alone(false);
        seeds.start(reported::add);

        for (int i = 0; i < 10; i++) {
            seeds.confirm(address("10.0.0.1:5"));
        }

        assertThat(List.of(lookups.size(), polls.get())).containsOnly(2);
        assertThat(timers.delays()).containsExactlyInAnyOrder(60_000L, 1_000L, 1_000L);
    }

    @Test
    void reportsAndRetriesNamesThatHaveNeverResolved() {
        answer("seed", IP_1);
        unknown("late");
        PeriodicSeedRefresher seeds = refresh(60_000, "10.0.0.9:1", "seed:5", "late:5");
        seeds.start(reported::add);
        assertThat(seeds.retryUnresolved()).containsExactly("late:5");

        answer("late", IP_2);

        assertThat(seeds.retryUnresolved()).isEmpty();
        lookups.clear();
        assertThat(seeds.retryUnresolved()).isEmpty();
        assertThat(lookups).isEmpty();
    }

    @Test
    void keepsLastAddressesWhenLookupFails() {
        answer("seed", IP_1);
        refresh(60_000, "seed:5").start(reported::add);
        unknown("seed");
        timers.fire();
        assertThat(reported).containsExactly(Set.of(address("10.0.0.1:5")));
        answer("seed", IP_2);
        timers.fire();
        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.2:5")));
    }

    @Test
    void keepsAddressesOfRemainingSeedsAfterChange() {
        answer("stays", IP_1);
        PeriodicSeedRefresher seeds = refresh(60_000, "stays:5", "goes:5");
        seeds.start(reported::add);
        unknown("stays");
        answer("comes", IP_2);
        seeds.change(List.of("stays:5", "comes:5", "10.0.0.9:1"), 60_000);
        assertThat(reported)
                .last()
                .isEqualTo(Set.of(address("10.0.0.1:5"), address("10.0.0.2:5"), address("10.0.0.9:1")));
        seeds.change(List.of("10.0.0.9:1"), 60_000);
        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.9:1")));
    }

    @Test
    void aLookupOfFormerSeedNodesThatEndsLateChangesNothing() {
        Promise<List<byte[]>> slow = Promise.promise();
        answers.put("slow", slow.future());
        PeriodicSeedRefresher seeds = refresh(60_000, "slow:5");
        Future<Void> ready = seeds.start(reported::add);
        seeds.change(List.of("10.0.0.9:1"), 60_000);
        slow.complete(List.of(IP_1));
        assertThat(ready.succeeded()).isTrue();
        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.9:1")));
    }

    @Test
    void treatsEmptyResultAsFailure() {
        answer("seed", IP_1);
        refresh(60_000, "seed:5").start(reported::add);
        answer("seed");
        timers.fire();
        assertThat(reported).hasSize(1);
        assertThat(logger.lines).hasSize(1);
    }

    @Test
    void backsOffFromOneSecondToEightWhileAlone() {
        unknown("seed");
        refresh(60_000, "seed:5").start(reported::add);
        assertThat(delaysOfNext(5)).containsExactly(1_000L, 2_000L, 4_000L, 8_000L, 8_000L);
    }

    @Test
    void refreshesAtTheIntervalAndSoonerWhenAloneAgain() {
        answer("seed", IP_1);
        PeriodicSeedRefresher seeds = refresh(45_000, "seed:5");
        seeds.start(reported::add);
        seeds.alone(false);
        timers.fire();
        assertThat(delaysOfNext(3)).containsExactly(45_000L, 45_000L, 45_000L);
        seeds.alone(true);
        assertThat(delaysOfNext(2)).containsExactly(1_000L, 2_000L);
        seeds.alone(true);
        assertThat(delaysOfNext(2)).containsExactly(4_000L, 8_000L);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void tellsANameWithoutAddressesFromAnOutage(boolean wasAnswer, boolean isAnswer) {
        answer("seed", IP_1);
        PeriodicSeedRefresher seeds = refresh(60_000, "seed:5");
        seeds.start(reported::add);
        String text = "seed: Name or service not known";
        for (boolean answered : List.of(wasAnswer, isAnswer)) {
            answers.put(
                    "seed",
                    Future.failedFuture(answered ? new NoSuchHostException(text) : new UnknownHostException(text)));
            timers.fire();
        }

        assertThat(seeds.lookups())
                .isEqualTo(
                        isAnswer
                                ? new SeedLookups(List.of(), List.of("seed:5"), true, Set.of(GossipAddress.of(IP_1, 5)))
                                : new SeedLookups(List.of("seed:5"), List.of(), false, Set.of()));
    }

    @Test
    void aLookupInProgressAndAFailingSourceHaveNotAnswered() {
        answers.put("slow", Promise.<List<byte[]>>promise().future());
        supply(List.of(Future.failedFuture("down")));
        PeriodicSeedRefresher seeds = refresh(60_000, "slow:5");
        seeds.start(reported::add);

        assertThat(seeds.lookups().failed()).containsExactly("slow:5", "the seed source");
    }

    @Test
    void aSourceWithoutSeedsHasAnswered() {
        supply(List.of(Future.succeededFuture(List.of())));
        PeriodicSeedRefresher seeds = refresh(60_000);
        seeds.start(reported::add);

        assertThat(seeds.lookups()).isEqualTo(new SeedLookups(List.of(), List.of("the seed source"), true, Set.of()));
    }

    @Test
    void warnsOncePerChangeOfState() {
        unknown("seed");
        refresh(60_000, "seed:5").start(reported::add);
        delaysOfNext(3);
        assertThat(logger.lines)
                .containsExactly("WARNING cannot resolve seed node seed:5, will keep trying: seed."
                        + " This is normal while the seed is starting; if it lasts, check the name and DNS");
        answer("seed", IP_1);
        delaysOfNext(3);
        assertThat(logger.lines).hasSize(2).last().isEqualTo("INFO seed node seed:5 resolves again");
    }

    @Test
    void looksUpAgainNeitherWhileALookupRunsNorAfterTheStop() {
        Promise<List<byte[]>> slow = Promise.promise();
        answers.put("seed", slow.future());
        PeriodicSeedRefresher seeds = refresh(60_000, "seed:5");
        seeds.start(reported::add);
        seeds.alone(false);
        seeds.alone(true);
        assertThat(timers.delays()).isEmpty();
        assertThat(lookups).containsExactly("seed");
        seeds.stop();
        slow.complete(List.of(IP_1));
        assertThat(timers.delays()).isEmpty();
        assertThat(reported).isEmpty();
    }

    @Test
    void followsASeedSourceBesideTheConfiguredSeeds() {
        answer("seed", IP_1);
        supply(List.of(
                Future.succeededFuture(List.of("seed:5", "10.0.0.8:1")),
                Future.succeededFuture(List.of("10.0.0.7:1")),
                Future.succeededFuture(List.of("10.0.0.7:1"))));
        PeriodicSeedRefresher seeds = refresh(60_000, "10.0.0.9:1");

        seeds.start(reported::add);
        assertThat(reported)
                .last()
                .isEqualTo(Set.of(address("10.0.0.9:1"), address("10.0.0.8:1"), address("10.0.0.1:5")));
        timers.fire();
        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.9:1"), address("10.0.0.7:1")));
        seeds.change(List.of(), 60_000);
        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.7:1")));
        assertThat(timers.delays()).hasSize(1);
    }

    @Test
    void keepsTheSeedsOfASourceThatFailsOrHangsAndWarnsOnce() {
        supply(List.of(
                Future.succeededFuture(List.of("10.0.0.8:1")),
                Future.failedFuture("down"),
                Promise.<List<String>>promise().future(),
                Future.succeededFuture(List.of())));
        refresh(60_000).start(reported::add);

        timers.fire();
        timers.fire();
        assertThat(timers.delays()).containsExactly(FaultTolerantSeedFetcher.TIMEOUT_MILLIS);
        timers.fire();
        assertThat(reported).containsExactly(Set.of(address("10.0.0.8:1")));
        assertThat(logger.lines).singleElement().asString().contains("WARNING", "down");
        timers.fire();
        assertThat(reported).last().isEqualTo(Set.of());
    }

    @Test
    void skipsMalformedSeedsOfASource() {
        supply(List.of(Future.succeededFuture(Arrays.asList("no port", null, "10.0.0.7:0", "10.0.0.8:1"))));

        refresh(60_000).start(reported::add);

        assertThat(reported).containsExactly(Set.of(address("10.0.0.8:1")));
        assertThat(logger.lines).singleElement().asString().contains("WARNING", "10.0.0.7:0");
    }

    @Test
    void usesTheResultsOfASourceThatIsAlwaysLateUnlessThereIsANewerOne() {
        Promise<List<String>> older = Promise.promise();
        Promise<List<String>> newer = Promise.promise();
        supply(List.of(
                older.future(), newer.future(), Promise.<List<String>>promise().future()));
        refresh(60_000).start(reported::add);
        delaysOfNext(3);

        newer.complete(List.of("10.0.0.8:1"));
        older.complete(List.of("10.0.0.7:1"));
        delaysOfNext(2);

        assertThat(reported).last().isEqualTo(Set.of(address("10.0.0.8:1")));
    }

    private void supply(List<Future<List<String>>> results) {
        seedPoller = new FaultTolerantSeedFetcher(results.iterator()::next, timers, logger);
    }

    private PeriodicSeedRefresher refresh(long refreshMillis, String... seedNodes) {
        HostResolver resolver = host -> {
            lookups.add(host);
            return answers.getOrDefault(host, Future.failedFuture(new UnknownHostException(host)));
        };
        return new PeriodicSeedRefresher(List.of(seedNodes), seedPoller, resolver, timers, logger, refreshMillis);
    }

    private void answer(String host, byte[]... ips) {
        answers.put(host, Future.succeededFuture(List.of(ips)));
    }

    private void unknown(String host) {
        answers.put(host, Future.failedFuture(new UnknownHostException(host)));
    }

    private List<Long> delaysOfNext(int lookups) {
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < lookups; i++) {
            delays.addAll(timers.delays());
            timers.fire();
        }
        return delays;
    }

    private static GossipAddress address(String text) {
        return GossipAddress.parse(text);
    }
}
