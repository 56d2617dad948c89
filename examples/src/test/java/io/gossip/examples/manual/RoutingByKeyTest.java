/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.cluster.KeyedConsumer;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocks of {@code guides/routing-by-key.md}. */
@Tag("slow")
class RoutingByKeyTest {
    private static final List<String> CUSTOMERS =
            IntStream.range(0, 60).mapToObj(number -> "customer-" + number).toList();

    private final Map<App, List<Map<String, String>>> caches = new HashMap<>();

    @Test
    void eachKeyHasOneConsumer() {
        ManualCluster.bare(Setup.MANAGER, "a", "b", "c")
                .deploy(
                        2,
                        app -> ship(app.vertx()).expecting(reply -> reply.body().equals("handled order-17")))
                .deploy(2, this::cache)
                .check(cluster -> {
                    App a = cluster.app("a");
                    requestAll(a);
                    requestAll(cluster.app("b"));
                    assertThat(cached(cluster)).containsExactlyInAnyOrderElementsOf(CUSTOMERS);
                    assertThat(a.call(RoutingByKeyTest::shipWithThree)).isEqualTo("handled order-17");

                    cluster.await(cluster.app("c").process().stop());
                    cluster.settle();
                    assertThat(a.call(RoutingByKeyTest::shipWithThree)).isEqualTo("NO_HANDLERS");
                    requestAll(a);
                    cluster.restart("c");
                    requestAll(a);
                    assertThat(cached(cluster)).containsExactlyInAnyOrderElementsOf(CUSTOMERS);
                });
    }

    @ParameterizedTest
    @EnumSource
    void membersAgreeOnTheOwnersOfAKey(Setup setup) {
        ManualCluster.of(setup, "a", "b")
                .deploy(
                        1,
                        app -> GossipService.create(app.vertx(), "gossip")
                                .setService("storage", 0, app.address() + ":8080"))
                .check(cluster -> {
                    List<ServiceProvider> owners = owners(cluster.app("a"));
                    assertThat(owners).hasSize(2).isEqualTo(owners(cluster.app("b")));
                    int printed = cluster.app("a").printed().size();
                    cluster.restart("b");
                    assertThat(cluster.app("a").printed().stream().skip(printed))
                            .contains("keys may have moved");
                });
    }

    @Test
    void everyCallerReachesTheOwnerOfAKey() {
        ManualCluster.of(Setup.VERTICLES, "a", "b", "c")
                .deploy(
                        1,
                        app -> app.vertx()
                                .createHttpServer()
                                .requestHandler(request -> request.response().end(app.name()))
                                .listen(8080)
                                .compose(server ->
                                        ServiceRegistry.create(app.vertx()).offer("carts", server)))
                .check(cluster -> cluster.apps().forEach(app -> {
                    ServiceRegistry services = ServiceRegistry.create(app.vertx());
                    WebClient carts = WebClient.wrap(services.balancedClient("carts"));
                    String owner = services.owner("carts", "cart-7")
                            .orElseThrow()
                            .member()
                            .nodeId();
                    for (int i = 0; i < 3; i++) {
                        assertThat(app.call(vertx -> cart(carts)).bodyAsString())
                                .isEqualTo(owner);
                    }
                    carts.close();
                }));
    }

    private static Future<HttpResponse<Buffer>> cart(WebClient carts) {
        return carts.get("/carts/7")
                .routingKey("cart-7")
                .timeout(5_000)
                .send(); // carts is WebClient.wrap(services.balancedClient("carts"))
    }

    private static void requestAll(App app) {
        for (String customer : CUSTOMERS) {
            Message<String> reply =
                    app.call(vertx -> KeyedBus.create(vertx, "customers").request(customer, "get"));
            assertThat(reply.body()).isEqualTo("profile of " + customer);
        }
    }

    private List<String> cached(ManualCluster cluster) {
        return cluster.apps().stream()
                .flatMap(app -> caches.getOrDefault(app, List.of()).stream())
                .flatMap(cache -> cache.keySet().stream())
                .toList();
    }

    private static Future<Message<String>> ship(Vertx vertx) {
        KeyedBus orders = KeyedBus.create(vertx, "orders"); // in any verticle of a clustered Vert.x
        return orders.consumer(message -> message.reply("handled " + KeyedBus.key(message)))
                .completion()
                .compose(registered -> orders.request("order-17", "ship")); // any member can send
    }

    private Future<?> cache(App app) {
        Vertx vertx = app.vertx();
        Map<String, String> cache = new HashMap<>();
        KeyedConsumer consumer = KeyedBus.create(vertx, "customers")
                .consumer(message -> message.reply(
                        cache.computeIfAbsent(KeyedBus.key(message), customer -> "profile of " + customer)));
        consumer.onOwnershipChange(() -> cache.keySet().removeIf(customer -> !consumer.owns(customer)));
        caches.computeIfAbsent(app, first -> new ArrayList<>()).add(cache);
        return consumer.completion();
    }

    private static Future<String> shipWithThree(Vertx vertx) {
        KeyedBus orders = KeyedBus.create(vertx, "orders").withMinMembers(3);
        return orders.<String>request("order-17", "ship")
                .map(Message::body)
                .otherwise(failure -> ((ReplyException) failure).failureType().name());
    }

    private static List<ServiceProvider> owners(App app) {
        return app.call(vertx -> Future.succeededFuture(owners(vertx)));
    }

    private static List<ServiceProvider> owners(Vertx vertx) {
        ServiceRegistry registry = ServiceRegistry.create(vertx);
        Optional<ServiceProvider> owner = registry.owner("storage", "customer-42");
        List<ServiceProvider> replicas =
                registry.owners("storage", "customer-42", 3); // the owner first; different zones where possible
        registry.onProviders("storage", providers -> System.out.println("keys may have moved"));
        assertThat(owner).contains(replicas.get(0));
        return replicas;
    }
}
