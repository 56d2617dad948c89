/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.view.ServiceProviderWatcher;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Service discovery: registers the local member's service, and finds the providers of a service by type and shard. A
 * member offers at most one service, in its key {@value ServiceInfo#KEY}. A member that offers none is called a
 * <i>spectator</i>. A provider disappears when its member fails or leaves, so there is no registration to renew.
 *
 * <p>Lookups read the view's latest snapshot and send no request. They are eventually consistent, and return only
 * {@linkplain ClusterPicture#isReady ready} members. The local service must have one of the node's
 * {@link ServiceTypes}, but lookups find services of any type.
 *
 * <p><b>Threads:</b> thread-safe. Handlers run, and the futures of lookups complete, on the view's context.
 */
public final class ServiceRegistry {
    private record Slot(String type, @Nullable Long shard) {}

    private final ClusterView view;
    private final GossipService service;
    private final Map<Slot, AtomicInteger> roundRobinCounters = new ConcurrentHashMap<>();

    private ServiceRegistry(ClusterView view, GossipService service) {
        this.view = view;
        this.service = service;
    }

    /**
     * Creates a registry, which holds no resources and does not need to be closed. The view and the client must have
     * the same address prefix.
     *
     * @param view the view for lookups, which the caller must close
     * @param service the client that writes the local member's service
     */
    public static ServiceRegistry create(ClusterView view, GossipService service) {
        return new ServiceRegistry(view, service);
    }

    /**
     * Offers a service in place of the current one.
     *
     * @param type one of the node's {@link ServiceTypes}
     * @param shard 0 or greater; 0 for a type that is not sharded
     * @param host the address as {@code host:port}. Null keeps the address of the current service or, if there is none,
     *     selects the default of {@link ServiceOffer#host()}
     * @return the result of the write; fails with code 400 if the type is unknown, or the host or shard is invalid
     */
    public Future<WriteReply> register(String type, long shard, @Nullable String host) {
        return service.setService(type, shard, host);
    }

    /**
     * Stops offering a service.
     *
     * @return the result of the write, whose outcome is {@code ABSENT} if no service was offered
     */
    public Future<WriteReply> withdraw() {
        return service.withdrawService();
    }

    /**
     * Finds the providers of a service type.
     *
     * @return the providers in identity order; empty if there are none
     */
    public List<ServiceProvider> providers(String type) {
        return view.current().providers(type);
    }

    /**
     * Finds the providers of one shard of a service type.
     *
     * @return the providers in identity order; empty if there are none
     */
    public List<ServiceProvider> providers(String type, long shard) {
        return view.current().providers(type, shard);
    }

    /**
     * Leaves out the {@linkplain MemberPicture#isPaused paused} providers, as {@link #next} does. Use it to balance requests, but
     * not to assign keys, which should not move in every short pause.
     *
     * @return the providers that are not paused, in the given order; all of them if all are paused
     */
    public List<ServiceProvider> preferred(List<ServiceProvider> providers) {
        Set<NodeIdentity> paused = view.current().paused();
        if (paused.isEmpty()) {
            return providers;
        }
        List<ServiceProvider> running = providers.stream()
                .filter(provider -> !paused.contains(provider.member()))
                .toList();
        return running.isEmpty() ? providers : running;
    }

    /**
     * Selects a provider of a service type by round-robin, starting at a random one.
     *
     * @return the next provider, or empty if there are none
     */
    public Optional<ServiceProvider> next(String type) {
        return next(new Slot(type, null));
    }

    /**
     * Selects a provider of one shard by round-robin, starting at a random one.
     *
     * @return the next provider, or empty if there are none
     */
    public Optional<ServiceProvider> next(String type, long shard) {
        return next(new Slot(type, shard));
    }

    /**
     * Finds the owner of a key among the ready providers of a service. Members that see the same providers find the same
     * owner. Ownership is not exclusive: two providers can own a key while views differ. It can change whenever
     * {@link #onProviders} reports a change.
     *
     * @return the owner; empty if the service has no ready provider
     */
    public Optional<ServiceProvider> owner(String type, String key) {
        return view.current().owner(type, key);
    }

    /**
     * Finds the first owners of a key, for example to place replicas. No zone is used twice before every zone is used once.
     * A provider without a zone counts as a zone of its own.
     *
     * @param count the number of owners, at least 1
     * @return the {@link #owner} first; fewer than {@code count} if there are fewer ready providers
     * @throws IllegalArgumentException if {@code count} is less than 1
     */
    public List<ServiceProvider> owners(String type, String key, int count) {
        return view.current().owners(type, key, count);
    }

    /** {@return the live members that offer no service, in identity order} */
    public List<MemberPicture> spectators() {
        return view.current().spectators();
    }

    /**
     * Adds a handler that receives the current providers of a service type, and then every change to them.
     *
     * @param handler runs on the view's context, and receives all providers in identity order
     * @return a registration that removes the handler when it is closed
     */
    public Registration onProviders(String type, Handler<? super List<ServiceProvider>> handler) {
        return ServiceProviderWatcher.start(view, type, handler);
    }

    /**
     * Waits until a service type has a minimum number of providers.
     *
     * @param minCount the minimum number of providers
     * @param timeout the maximum time to wait
     * @return all providers at that time; fails like {@link ClusterView#await}
     */
    public Future<List<ServiceProvider>> awaitProviders(String type, int minCount, Duration timeout) {
        return view.await(picture -> picture.providers(type).size() >= minCount, timeout)
                .map(picture -> picture.providers(type));
    }

    private List<ServiceProvider> providers(Slot slot) {
        Long shard = slot.shard();
        return shard == null ? providers(slot.type()) : providers(slot.type(), shard);
    }

    private Optional<ServiceProvider> next(Slot slot) {
        List<ServiceProvider> providers = preferred(providers(slot));
        if (providers.isEmpty()) {
            return Optional.empty();
        }
        // A member provides one type and one shard, so at least half of that many slots have lost their providers.
        if (roundRobinCounters.size() > 4 * view.current().members().size()) {
            roundRobinCounters.keySet().removeIf(known -> providers(known).isEmpty());
        }
        AtomicInteger counter = roundRobinCounters.computeIfAbsent(
                slot, first -> new AtomicInteger(ThreadLocalRandom.current().nextInt()));
        return Optional.of(providers.get(Math.floorMod(counter.getAndIncrement(), providers.size())));
    }
}
