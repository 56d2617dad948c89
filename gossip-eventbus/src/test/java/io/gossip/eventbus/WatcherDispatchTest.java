/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Allocation;
import io.gossip.testkit.RandomSeed;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks which handlers of a view a change reaches, in which order, and what the others cost. */
class WatcherDispatchTest {
    private final ScriptedNode node = new ScriptedNode();
    private final Context context = node.vertx.getOrCreateContext();
    private final ClusterView view = Waiting.result(onContext(() -> ClusterView.follow(node.vertx, "gossip")));
    private final ServiceRegistry registry = ServiceRegistry.create(view, GossipService.create(node.vertx, "gossip"));

    // Confined to the view's context.
    private final List<String> calls = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();

    @AfterEach
    void close() {
        node.close();
    }

    private <T> T onContext(Supplier<T> task) {
        return Waiting.result(Future.<T>future(result -> context.runOnContext(now -> result.complete(task.get()))));
    }

    @Test
    void keyHandlersGetTheKeysWithTheirPrefixInTheOrderOfRegistration() {
        Random random = new Random(RandomSeed.get());
        List<String> prefixes =
                IntStream.range(0, 25).mapToObj(i -> word(random, 0)).toList();
        for (int i = 0; i < prefixes.size(); i++) {
            String handler = i + " " + prefixes.get(i);
            view.onKeys(prefixes.get(i), event -> calls.add(handler + event.key()));
        }
        List<String> wanted = new ArrayList<>();

        for (int step = 1; step <= 300; step++) {
            List<String> keys = List.of(word(random, 1), word(random, 1));
            node.publish(Samples.keys(
                    step,
                    Samples.A,
                    Samples.set(keys.get(0), "v", 2L * step),
                    Samples.set(keys.get(1), "v", 2L * step + 1)));
            for (int i = 0; i < prefixes.size(); i++) {
                for (String key : keys) {
                    if (key.startsWith(prefixes.get(i))) {
                        wanted.add(i + " " + key);
                    }
                }
            }
        }

        node.assertCatchesUp(view);
        assertThat(onContext(() -> List.copyOf(calls))).isNotEmpty().isEqualTo(wanted);
    }

    private static String word(Random random, int minLength) {
        StringBuilder word = new StringBuilder();
        for (int left = minLength + random.nextInt(5); left > 0; left--) {
            word.append((char) ('a' + random.nextInt(3)));
        }
        return word.toString();
    }

    @Test
    void watchersGetEveryChangeOfTheirProvidersAmongTheOtherChangeHandlers() {
        Random random = new Random(RandomSeed.get());
        RandomOffers offers = new RandomOffers(random);
        Map<String, List<String>> known = new HashMap<>();
        for (String name : RandomOffers.NAMES) {
            known.put(name, List.of());
            registry.onProviders(name, providers -> calls.add(name + providers));
            view.onChange(picture -> {
                List<OfferModel.Row> servers = new OfferModel(picture, name).servers(row -> true);
                List<String> now = servers.stream()
                        .map(row -> row.provider() + " " + row.metadata())
                        .toList();
                if (!now.equals(known.put(name, now))) {
                    expected.add(name
                            + servers.stream().map(OfferModel.Row::provider).toList());
                }
                calls.add("change");
                expected.add("change");
            });
        }
        Waiting.until(() -> onContext(calls::size) == RandomOffers.NAMES.size(), () -> "the initial calls are missing");
        assertThat(onContext(() -> calls.removeIf(call -> call.endsWith("[]")))).isTrue();

        for (int step = 0; step < 600; step++) {
            ClusterPublication next = offers.after(node.actual);
            if (random.nextInt(10) == 0) {
                node.miss(next);
            } else {
                node.publish(next);
            }
        }
        node.publish(LargeCluster.write(node.actual, "last"));

        node.assertCatchesUp(view);
        assertThat(onContext(() -> List.copyOf(calls)))
                .anyMatch(call -> call.contains("m0"))
                .isEqualTo(onContext(() -> List.copyOf(expected)));
    }

    @Test
    void handlersOfOtherKeysAndServicesAddNothingToAChange() {
        node.restart(LargeCluster.of(50));
        registry.onProviders("s1", providers -> {});
        view.onKeys("load", event -> {});
        Function<Integer, ClusterPublication> offer = step -> LargeCluster.offer(node.actual, "s1", step);
        Function<Integer, ClusterPublication> write = step -> LargeCluster.write(node.actual, "load");
        long offerAlone = bytesPerChange(offer);
        long writeAlone = bytesPerChange(write);

        for (int i = 0; i < 1_000; i++) {
            registry.onProviders("s" + (2 + i % 100), providers -> {});
            view.onKeys("other" + i, event -> {});
        }

        assertThat(bytesPerChange(offer)).isLessThan(offerAlone + 5_000);
        assertThat(bytesPerChange(write)).isLessThan(writeAlone + 5_000);
    }

    @Test
    void watchersOfARegistryWithoutAViewAddNothingToAChangeOfOtherServices() {
        node.restart(LargeCluster.of(50));
        ServiceRegistry plain = ServiceRegistry.create(node.vertx);
        onContext(() -> plain.onProviders("s1", providers -> {}));
        Function<Integer, ClusterPublication> offer = step -> LargeCluster.offer(node.actual, "s1", step);
        long alone = bytesPerChange(offer);

        onContext(() -> IntStream.range(0, 1_000)
                .mapToObj(i -> plain.onProviders("s" + (2 + i % 100), providers -> calls.add("first")))
                .toList());
        Waiting.until(() -> onContext(calls::size) == 1_000, () -> "the initial calls are missing");

        assertThat(bytesPerChange(offer)).isLessThan(alone + 5_000);
    }

    @Test
    void theWatchersOfAThreadWithoutAContextShareOne() {
        ServiceRegistry plain = ServiceRegistry.create(node.vertx);
        List<Context> contexts = new CopyOnWriteArrayList<>();

        plain.onProviders("s1", providers -> contexts.add(node.vertx.getOrCreateContext()));
        plain.onProviders("s2", providers -> contexts.add(node.vertx.getOrCreateContext()));

        Waiting.until(() -> contexts.size() == 2, () -> "an initial call is missing");
        assertThat(contexts.get(1)).isSameAs(contexts.get(0));
    }

    @Test
    void aWatcherThatFailsOrClosesLeavesTheOthersOnItsContext() {
        node.restart(LargeCluster.of(1));
        ServiceRegistry plain = ServiceRegistry.create(node.vertx);
        List<Throwable> failures = new ArrayList<>();
        context.exceptionHandler(failures::add);
        List<Registration> watchers = onContext(() -> List.of(
                plain.onProviders("s1", providers -> {
                    throw new IllegalStateException("expected");
                }),
                plain.onProviders("s1", providers -> calls.add("second"))));
        Waiting.until(() -> onContext(() -> calls.size() + failures.size()) == 2, () -> "an initial call is missing");

        watchers.get(0).close();
        watchers.get(0).close();
        node.publish(LargeCluster.offer(node.actual, "s1", 1));
        Waiting.until(() -> onContext(calls::size) == 2, () -> "the change is missing");
        watchers.get(1).close();
        onContext(() -> plain.onProviders("s1", providers -> calls.add("third")));
        Waiting.until(() -> onContext(calls::size) == 3, () -> "the initial call is missing");
        node.publish(LargeCluster.offer(node.actual, "s1", 2));
        Waiting.until(() -> onContext(calls::size) == 4, () -> "the change is missing");

        assertThat(onContext(() -> List.copyOf(calls))).containsExactly("second", "second", "third", "third");
        assertThat(onContext(failures::size)).isEqualTo(1);
    }

    @Test
    void aWatcherWithAMissingClassDoesNotHideAChangeFromTheOthers() {
        assertOthersSurvive(new NoClassDefFoundError("expected"));
    }

    /** Handlers in Kotlin can throw one. */
    @Test
    void aWatcherWithACheckedExceptionDoesNotStopTheOthers() {
        assertOthersSurvive(new IOException("expected"));
    }

    private void assertOthersSurvive(Throwable failure) {
        node.restart(LargeCluster.of(1));
        ServiceRegistry plain = ServiceRegistry.create(node.vertx);
        List<Throwable> failures = new ArrayList<>();
        context.exceptionHandler(failures::add);
        onContext(() -> List.of(
                plain.onProviders("s1", providers -> {
                    if (!calls.isEmpty()) {
                        WatcherDispatchTest.<RuntimeException>throwAs(failure);
                    }
                }),
                plain.onProviders("s1", providers -> calls.add("second"))));
        Waiting.until(() -> onContext(calls::size) == 1, () -> "the initial call is missing");

        node.publish(LargeCluster.offer(node.actual, "s1", 1));
        Waiting.until(() -> onContext(failures::size) == 1, () -> "the failure was not reported");

        assertThat(onContext(calls::size)).isEqualTo(2);
        assertThat(onContext(() -> List.copyOf(failures))).containsExactly(failure);
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void throwAs(Throwable failure) throws E {
        throw (E) failure;
    }

    @Test
    void aNewWatcherDoesNotGetTheProvidersOfAStoppedMemberFromAnOlderWatcher() {
        node.restart(LargeCluster.of(1));
        ServiceRegistry plain = ServiceRegistry.create(node.vertx);
        Registration older = onContext(() -> plain.onProviders("s1", providers -> calls.add("older")));
        Waiting.until(() -> onContext(calls::size) == 1, () -> "the initial call is missing");
        node.publisher().leave();

        onContext(() -> plain.onProviders("s1", providers -> calls.add("newer " + providers.size())));
        older.close();
        onContext(calls::size); // both have taken effect
        node.restart(Samples.alone(0));

        Waiting.until(() -> onContext(calls::size) > 1, () -> "the initial call is missing");
        assertThat(onContext(() -> List.copyOf(calls))).containsExactly("older", "newer 0");
    }

    /** The fault was that each write after an offer rebuilt the index, as long as the watcher was behind. */
    @Test
    void oneOfferDoesNotSlowTheWritesThatFollowIt() {
        node.restart(LargeCluster.of(100));
        registry.onProviders("s1", providers -> {});
        Function<Integer, ClusterPublication> write = step -> LargeCluster.write(node.actual, "load");
        long alone = bytesPerChange(write);

        long afterOffer = bytesPerChange(
                step -> step % 100 == 0 ? LargeCluster.offer(node.actual, "other", step) : write.apply(step));

        assertThat(afterOffer).isLessThan(alone + 5_000);
    }

    /** Publishes a hundred changes while the view is busy, three times, and measures how it catches up. */
    private long bytesPerChange(Function<Integer, ClusterPublication> change) {
        long least = Long.MAX_VALUE;
        for (int pass = 0; pass < 3; pass++) {
            int first = 100 * pass;
            long before = onContext(() -> {
                IntStream.range(first, first + 100).forEach(step -> node.publish(change.apply(step)));
                return Allocation.ofThisThread();
            });
            long last = node.actual.sequence();
            Views.until(view, picture -> picture.sequence() == last);
            least = Math.min(least, (onContext(Allocation::ofThisThread) - before) / 100);
        }
        return least;
    }
}
