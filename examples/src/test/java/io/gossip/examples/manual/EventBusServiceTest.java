/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The block about event bus services in {@code guides/service-discovery.md}. */
@Tag("slow")
class EventBusServiceTest {
    private final Set<String> sick = new HashSet<>();

    @Test
    void requestsAvoidAConsumerWhoseCheckFails() {
        ManualCluster.of(Setup.MANAGER, "one", "two")
                .deploy(2, app -> offer(app.vertx(), app.name(), health(app)))
                .check(cluster -> {
                    App caller = cluster.app("one");
                    assertThat(replies(caller)).containsOnly("one", "two");
                    assertThat(ServiceRegistry.create(caller.vertx()).providers("prices"))
                            .isEmpty();

                    sick.add("one");
                    cluster.settle();
                    assertThat(replies(caller)).containsOnly("two");
                    sick.clear();
                });
    }

    private HealthChecks health(App app) {
        return HealthChecks.create(app.vertx())
                .register("disk", result -> result.complete(sick.contains(app.name()) ? Status.KO() : Status.OK()));
    }

    private static Future<?> offer(Vertx vertx, String price, HealthChecks healthChecks) {
        MessageConsumer<String> consumer = vertx.eventBus().consumer("shop.prices", request -> request.reply(price));
        return ServiceRegistry.create(vertx)
                .offer("prices", consumer, new OfferOptions().setCheck(healthChecks::checkStatus));
    }

    private static Set<String> replies(App caller) {
        return Stream.generate(() -> caller.call(vertx -> vertx.eventBus().<String>request("shop.prices", "tea"))
                        .body())
                .limit(8)
                .collect(Collectors.toSet());
    }
}
