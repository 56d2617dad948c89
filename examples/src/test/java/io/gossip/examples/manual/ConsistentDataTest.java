/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.junit.Fault;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.SingletonDirectory;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The blocks about locks, counters, consistent maps and singletons. */
@Tag("slow")
class ConsistentDataTest {
    private static final String ELECTED = "elected with fencing token ";
    private static final String GRANTED = "send this token with every write: ";

    private final List<Long> tokens = new ArrayList<>();

    /** {@return three members that store consistent data on their disks} */
    static ManualCluster durableCluster() {
        return ManualCluster.bare(Setup.MANAGER, "a", "b", "c")
                .manager(ConsistentDataTest::options, ConsistentDataTest::chooseMaps);
    }

    @Test
    void locksCountersAndMapsBehaveLikeOneDurableCopy() {
        durableCluster().check(cluster -> {
            App a = cluster.app("a");
            App b = cluster.app("b");
            assertThat(a.run(ConsistentDataTest::register))
                    .containsExactly(cluster.hasRestarted() ? "taken by account 1" : "registered");
            assertThat(b.run(ConsistentDataTest::register)).containsExactly("taken by account 1");
            List<Long> invoices = cluster.await(Future.all(
                            a.process().call(ConsistentDataTest::nextInvoice),
                            b.process().call(ConsistentDataTest::nextInvoice)))
                    .list();
            assertThat(invoices).hasSameElementsAs(cluster.hasRestarted() ? List.of(3L, 4L) : List.of(1L, 2L));

            b.call(vertx -> vertx.sharedData().getLock("invoices/2026-12"));
            assertThat(a.run(ConsistentDataTest::listLocks)).containsExactly("invoices/2026-12 is held by b");

            assertResets(a, b);
            assertFences(cluster, a, b);
            cluster.restart("a", "b", "c");
        });
    }

    private static void assertResets(App a, App b) {
        Counter order = ConsistentData.of(a.vertx()).counter("order/17");
        assertThat(a.<Long>call(vertx -> order.addAndGet(5)))
                .as("an earlier reset has lasted")
                .isEqualTo(5);
        b.call(vertx -> resetCounters(ConsistentData.of(vertx), "order/", null));
        assertThat(a.<Long>call(vertx -> order.get())).isZero();
    }

    private void assertFences(ManualCluster cluster, App a, App b) {
        a.run(ConsistentDataTest::fence);
        Fault partition =
                cluster.simulation().network().partition(List.of(a.process().host()));
        cluster.simulation().sleep(Duration.ofSeconds(60));
        assertThat(a.printed()).endsWith("stop writing");
        a.call(vertx ->
                vertx.sharedData().getAsyncMap("prices").compose(prices -> prices.put("tea", 3))); // needs no quorum
        b.run(ConsistentDataTest::fence);
        tokens.add(lastToken(a, GRANTED));
        tokens.add(lastToken(b, GRANTED));
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
        partition.end();
        cluster.simulation().sleep(Duration.ofSeconds(60));
    }

    @Test
    void allMembersFindTheOneOwnerOfASingleton() {
        durableCluster().deploy(1, app -> stand(app.vertx())).check(cluster -> {
            List<App> elected = cluster.apps().stream()
                    .filter(app -> !app.printed().isEmpty())
                    .toList();
            assertThat(elected).hasSize(1);
            tokens.add(lastToken(elected.get(0), ELECTED));
            assertThat(tokens).isSorted().doesNotHaveDuplicates();
            for (App app : cluster.apps()) {
                assertThat(app.run(ConsistentDataTest::findOwner))
                        .hasSize(2)
                        .containsOnly(elected.get(0).name());
            }
        });
    }

    private static long lastToken(App app, String prefix) {
        return app.printed().stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static GossipNodeOptions options() {
        GossipNodeOptions options = GossipNodeOptions.ofProcess() // for new GossipClusterManager(options)
                .setExpectedMembers(3)
                .setConsistentDataDir("/var/lib/shop/consistent");
        return options;
    }

    private static void chooseMaps(GossipClusterManager clusterManager) {
        clusterManager.setEventualMaps(Set.of("vertx-web.sessions", "prices")); // before buildClustered()
    }

    private static void register(Vertx vertx) {
        vertx.sharedData()
                .getCounter("account-number")
                .compose(counter -> counter.incrementAndGet())
                .compose(account -> vertx.sharedData()
                        .<String, Long>getAsyncMap("user-names")
                        .compose(names -> names.putIfAbsent("ada", account)))
                .onSuccess(owner -> System.out.println(owner == null ? "registered" : "taken by account " + owner))
                .onFailure(Throwable::printStackTrace);
    }

    private static Future<Long> nextInvoice(Vertx vertx) {
        return vertx.sharedData()
                .getLockWithTimeout("invoices", 10_000)
                .compose(lock -> vertx.sharedData()
                        .getCounter("invoice-number")
                        .compose(counter -> counter.incrementAndGet())
                        .onComplete(result -> lock.release()));
    }

    private static void fence(Vertx vertx) {
        vertx.sharedData()
                .getLock("invoices")
                .onSuccess(lock -> {
                    GossipLock fenced = (GossipLock) lock;
                    System.out.println("send this token with every write: " + fenced.token());
                    fenced.lost().onSuccess(lost -> System.out.println("stop writing"));
                })
                .onFailure(Throwable::printStackTrace);
    }

    private static Future<Void> resetCounters(ConsistentData data, String prefix, @Nullable String after) {
        return data.directory().counters(prefix, after, 500).compose(page -> {
            var resets = page.items().stream().map(item -> {
                Counter counter = data.counter(item.name());
                return counter.get()
                        .compose(value -> value == 0 ? Future.succeededFuture(true) : counter.compareAndSet(value, 0));
            });
            return Future.all(resets.toList())
                    .compose(done ->
                            page.next() == null ? Future.succeededFuture() : resetCounters(data, prefix, page.next()));
        });
    }

    private static void listLocks(Vertx vertx) {
        ConsistentData.of(vertx)
                .directory()
                .locks("invoices/", null, 100)
                .onFailure(Throwable::printStackTrace)
                .onSuccess(page ->
                        page.items().forEach(lock -> System.out.println(lock.name() + " is held by " + lock.holder())));
    }

    private static Future<?> stand(Vertx vertx) {
        return vertx.deployVerticle(new ClusterSingleton(
                ConsistentData.of(vertx), "invoices", token -> new VerticleBase() {
                    @Override
                    public Future<?> start() {
                        System.out.println("elected with fencing token " + token);
                        return Future.succeededFuture();
                    }
                }));
    }

    private static void findOwner(Vertx vertx) {
        SingletonDirectory singletons = ConsistentData.of(vertx).singletons();
        singletons
                .status("invoices")
                .onComplete(status -> System.out.println(status.owner()), Throwable::printStackTrace);
        singletons
                .watch("invoices", status -> System.out.println(status.owner()))
                .onFailure(Throwable::printStackTrace);
    }
}
