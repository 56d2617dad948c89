/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;

/**
 * Discovers the providers of a service, selects them by round-robin, and waits until there are two. Start it three
 * times: with {@code 127.0.0.1:10001}, with {@code 127.0.0.1:10002 127.0.0.1:10001} and with {@code 127.0.0.1:10003
 * 127.0.0.1:10001}. The first member is only a client, and the others offer the service {@code storage}.
 */
public final class DiscoverServices {
    private static final int MIN_PROVIDERS = 2;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private DiscoverServices() {}

    /**
     * Runs the example.
     *
     * @param args the gossip address and, for a provider, a seed node
     */
    public static void main(String[] args) {
        GossipOptions options = GossipOptions.ofProcess();
        options.getNode()
                .setDefaults("0.7")
                .setClusterId("discover-services")
                .setListenAddress(args.length > 0 ? args[0] : "127.0.0.1:10001");
        if (args.length > 1) {
            options.getNode().addSeedNode(args[1]);
            options.setService(new ServiceOffer("storage", 0, null));
        }
        Vertx vertx = Vertx.vertx();
        vertx.deployVerticle(new GossipVerticle(options))
                .compose(deployed -> registry(vertx))
                .onSuccess(DiscoverServices::printProviders)
                .compose(DiscoverServices::awaitProviders)
                .onSuccess(providers -> System.out.println("enough providers: " + providers))
                .onFailure(failure -> System.err.println(failure.getMessage()));
    }

    static Future<ServiceRegistry> registry(Vertx vertx) {
        return ClusterView.follow(vertx, "gossip")
                .map(view -> ServiceRegistry.create(view, GossipService.create(vertx, "gossip")));
    }

    static Future<List<ServiceProvider>> awaitProviders(ServiceRegistry services) {
        return services.awaitProviders("storage", MIN_PROVIDERS, TIMEOUT);
    }

    private static void printProviders(ServiceRegistry services) {
        services.onProviders("storage", all -> {
            System.out.println("providers: " + all.size());
            services.next("storage").ifPresent(provider -> System.out.println("next provider: " + provider.host()));
        });
    }
}
