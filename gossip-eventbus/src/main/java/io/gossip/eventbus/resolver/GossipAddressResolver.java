/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.resolver;

import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.Address;
import io.vertx.core.net.AddressResolver;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.endpoint.LoadBalancer;
import io.vertx.core.spi.endpoint.EndpointBuilder;
import io.vertx.core.spi.endpoint.EndpointResolver;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets an {@code HttpClient} find its servers in the cluster: a request to a {@link ServiceAddress} goes to one of the
 * ready members that offer the service at that moment.
 *
 * <pre>{@code
 * HttpClient client = vertx.httpClientBuilder()
 *         .withAddressResolver(new GossipAddressResolver(services))
 *         .withLoadBalancer(GossipAddressResolver.passingOverFailed(Duration.ofSeconds(5)))
 *         .build();
 * client.request(new RequestOptions().setServer(new ServiceAddress("storage")).setURI("/"));
 * }</pre>
 *
 * <p>A request fails with an {@link IllegalStateException} while nobody offers the service. One that was sent and fails is not
 * repeated: only the caller knows whether it may be.
 *
 * <p><b>Threads:</b> thread-safe. Vert.x calls this part of its API unstable.
 */
public final class GossipAddressResolver implements AddressResolver<ServiceAddress> {
    private final ServiceRegistry services;

    /**
     * A resolver that reads a registry.
     *
     * @param services shows who offers what, as long as its view is open
     */
    public GossipAddressResolver(ServiceRegistry services) {
        this.services = services;
    }

    /**
     * Takes servers in turn, but passes over those that failed lately: that refused a connection, or closed it before they
     * had answered. So a crash costs the requests that were under way and one more, not a share of all until gossip has
     * found it out. When all have failed lately, the one is asked whose failure is the oldest.
     *
     * @param time how long to pass over a server after a failure; an answer ends it earlier
     * @return a load balancer for one client, or several that are to share what they learn
     * @throws IllegalArgumentException if the time is negative
     */
    public static LoadBalancer passingOverFailed(Duration time) {
        return new FailureAwareLoadBalancer(time);
    }

    @Override
    public EndpointResolver<ServiceAddress, ?, ?, ?> endpointResolver(Vertx vertx) {
        return new Resolver<>(services);
    }

    /** What the load balancer made of the providers that there were. */
    private record Choice<E>(List<ServiceProvider> providers, E endpoint) {}

    /** One service that requests were sent to. */
    private static final class Service<E> {
        private final ServiceRegistry services;
        private final ServiceAddress address;
        private final EndpointBuilder<E, SocketAddress> builder;
        private volatile @Nullable Choice<E> last;

        Service(ServiceRegistry services, ServiceAddress address, EndpointBuilder<E, SocketAddress> builder) {
            this.services = services;
            this.address = address;
            this.builder = builder;
        }

        /** Made anew only when the providers have changed, for the load balancer begins anew with it. */
        E endpoint() {
            Long shard = address.shard();
            List<ServiceProvider> providers =
                    shard == null ? services.providers(address.type()) : services.providers(address.type(), shard);
            Choice<E> known = last;
            if (known == null || !known.providers.equals(providers)) {
                known = new Choice<>(providers, build(providers));
                last = known;
            }
            return known.endpoint;
        }

        private E build(List<ServiceProvider> providers) {
            EndpointBuilder<E, SocketAddress> building = builder;
            for (ServiceProvider provider : providers) {
                HttpAddress host = HttpAddress.parse(provider.host()).orElse(null); // members may write anything
                if (host != null) {
                    SocketAddress server = SocketAddress.inetSocketAddress(
                            host.address().port(), host.address().host());
                    building = building.addServer(server, provider.member().nodeId());
                }
            }
            return building.build();
        }
    }

    private record Resolver<E>(ServiceRegistry services)
            implements EndpointResolver<ServiceAddress, SocketAddress, Service<E>, E> {
        @Override
        public @Nullable ServiceAddress tryCast(Address address) {
            return address instanceof ServiceAddress service ? service : null;
        }

        @Override
        public SocketAddress addressOf(SocketAddress server) {
            return server;
        }

        @Override
        public Future<Service<E>> resolve(ServiceAddress address, EndpointBuilder<E, SocketAddress> builder) {
            return Future.succeededFuture(new Service<>(services, address, builder));
        }

        @Override
        public E endpoint(Service<E> service) {
            return service.endpoint();
        }

        @Override
        public boolean isValid(Service<E> service) {
            return true; // it is never older than the picture of the cluster
        }

        @Override
        public void dispose(Service<E> service) {}

        @Override
        public void close() {}
    }
}
