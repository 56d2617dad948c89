/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.cluster.KeyedConsumer;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs three data members beside {@code gossip.workers} lite ones, and prints what it measures. */
@Tag("slow")
class ManyWorkersTest {
    private static final int WORKERS = Integer.getInteger("gossip.workers", 12);
    private static final long RANDOM_SEED = Long.parseLong(System.getProperty("gossip.randomSeed", "1"));
    private static final int WRITES = 1_000;
    private static final int WRITES_AT_ONCE = 50;
    private static final String JOBS = "jobs";

    private final List<Service> services = new ArrayList<>();

    /** Takes 50 ms for each request, at a plain address and by key. */
    private static final class Service extends VerticleBase {
        final List<Future<?>> replies = new ArrayList<>();
        private Supplier<Future<?>> unregister = Future::succeededFuture;

        @Override
        public Future<?> start() {
            MessageConsumer<String> plain = vertx.eventBus().consumer(JOBS, this::handle);
            KeyedConsumer keyed = KeyedBus.create(vertx, JOBS).consumer(this::handle);
            unregister = () -> Future.all(plain.unregister(), keyed.unregister());
            return Future.all(plain.completion(), keyed.completion());
        }

        private void handle(Message<String> request) {
            replies.add(vertx.timer(50).andThen(done -> request.reply("done")));
        }

        @Override
        public Future<?> stop() {
            return unregister.get().compose(gone -> Future.all(replies));
        }
    }

    /** The steps share one cluster, because its growth takes most of the time. */
    @Test
    void workersCostNoWriteTrafficAndCanBeReplacedOrKilled() {
        Fleet.run(RANDOM_SEED, fleet -> {
            fleet.start(3, 0);
            double without = bytesPerWrite(fleet);
            fleet.start(0, WORKERS);
            double with = bytesPerWrite(fleet);
            System.out.println("bytes per write: " + without + " without workers, " + with + " with " + WORKERS);
            assertThat(with).isLessThanOrEqualTo(1.1 * without);

            replaceAQuarterUnderLoad(fleet);
            killAllWorkers(fleet);
        });
    }

    /** Counts all packets of the cluster, including the gossip of that time. */
    private static double bytesPerWrite(Fleet fleet) {
        long before = fleet.simulation.network().sentBytes();
        for (int written = 0; written < WRITES; written += WRITES_AT_ONCE) {
            List<String> keys = Stream.iterate(written, i -> i + 1)
                    .limit(WRITES_AT_ONCE)
                    .map(i -> "s" + i)
                    .toList();
            fleet.at(
                    fleet.data.get(0),
                    vertx -> vertx.sharedData()
                            .getAsyncMap(Fleet.SESSIONS)
                            .compose(map -> Future.all(keys.stream()
                                    .map(key -> map.put(key, "x".repeat(1_000)))
                                    .toList())));
        }
        return (double) (fleet.simulation.network().sentBytes() - before) / WRITES;
    }

    private Future<?> serve(Member worker) {
        Service service = new Service();
        services.add(service);
        return worker.ready().compose(ready -> worker.call(vertx -> vertx.deployVerticle(service)));
    }

    private void replaceAQuarterUnderLoad(Fleet fleet) {
        Simulation simulation = fleet.simulation;
        fleet.workers.forEach(worker -> simulation.await(serve(worker)));
        List<Future<?>> requests = new ArrayList<>();
        List<Runnable> loadStops = fleet.data.stream()
                .map(member -> fleet.at(member, vertx -> Future.succeededFuture(load(vertx, requests))))
                .toList();
        simulation.sleep(ofMillis(500));

        long startNanos = simulation.nowNanos();
        List<Future<?>> changes = new ArrayList<>();
        for (Member old : List.copyOf(fleet.workers.subList(0, (WORKERS + 3) / 4))) {
            fleet.workers.remove(old);
            changes.add(old.stop());
            changes.add(serve(fleet.addWorker()));
        }
        simulation.await(Future.all(changes));
        long millis = (simulation.nowNanos() - startNanos) / 1_000_000;
        simulation.sleep(ofMillis(500));
        loadStops.forEach(Runnable::run);
        simulation.await(Future.join(requests).otherwiseEmpty());

        System.out.println("replaced " + changes.size() / 2 + " workers in " + millis + " ms, under " + requests.size()
                + " requests");
        assertThat(requests).filteredOn(Future::failed).isEmpty();
        assertThat(services).noneMatch(service -> service.replies.isEmpty());
        assertThat(fleet.workers).flatMap(fleet::problems).isEmpty();
    }

    /** {@return the action that ends the requests} */
    private static Runnable load(Vertx vertx, List<Future<?>> requests) {
        KeyedBus keyed = KeyedBus.create(vertx, JOBS);
        long timer = vertx.setPeriodic(1, tick -> {
            requests.add(vertx.eventBus().request(JOBS, "job"));
            requests.add(keyed.request("key" + requests.size(), "job"));
        });
        return () -> vertx.cancelTimer(timer);
    }

    private static void killAllWorkers(Fleet fleet) {
        fleet.workers.forEach(fleet::increment);
        fleet.put(fleet.workers.get(0), "orders", "first");

        fleet.workers.forEach(Member::kill);

        long count = WORKERS;
        for (int second = 0; second < 30; second++) {
            assertThat(fleet.increment(fleet.data.get(second % 3))).isEqualTo(++count);
            fleet.simulation.sleep(ofSeconds(1));
        }
        for (Member member : fleet.data) {
            assertThat(fleet.size(member, Fleet.SESSIONS)).isEqualTo(WRITES);
            assertThat(fleet.size(member, "orders")).isOne();
            assertThat(member.manager().getNodes()).hasSize(3);
            assertThat(fleet.problems(member)).isEmpty();
        }
    }
}
