/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.resolver;

import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.endpoint.InteractionMetrics;
import io.vertx.core.net.endpoint.LoadBalancer;
import io.vertx.core.net.endpoint.ServerEndpoint;
import io.vertx.core.net.endpoint.ServerSelector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A round-robin load balancer with passive health checks: it skips servers whose requests have recently failed, and
 * sends no probes. Failures are stored by address and outlive each server list, because a crash often causes membership
 * changes, and each change creates a new list.
 *
 * <p>Vert.x reports a request that the caller has cancelled in the same way as a timeout or a closed connection. Unless it is
 * an error of the socket, a failure therefore counts only if the server has sent no response since the request began.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class PassiveHealthCheckLoadBalancer implements LoadBalancer {
    private static final long RESPONSE_MEMORY_NANOS = Duration.ofHours(1).toNanos();

    private final long skipNanos;
    private final Map<SocketAddress, Long> failures = new ConcurrentHashMap<>(); // times from System.nanoTime()
    private final Map<SocketAddress, Long> responses = new ConcurrentHashMap<>(); // likewise

    /** Creates a load balancer that skips a server for the given time after each failure, but for at most one day. */
    PassiveHealthCheckLoadBalancer(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time given to passingOverFailed must not be negative, was " + time);
        }
        skipNanos = time.compareTo(Duration.ofDays(1)) > 0 ? Duration.ofDays(1).toNanos() : time.toNanos();
    }

    @Override
    public InteractionMetrics<?> newMetrics() {
        return new OutcomeListener();
    }

    @Override
    public ServerSelector selector(List<? extends ServerEndpoint> servers) {
        long now = System.nanoTime();
        responses.values().removeIf(before -> now - before >= RESPONSE_MEMORY_NANOS);
        for (ServerEndpoint server : servers) {
            if (server.metrics() instanceof OutcomeListener listener) {
                listener.server = server.address();
            }
        }
        AtomicInteger turn = new AtomicInteger(ThreadLocalRandom.current().nextInt());
        return () -> select(servers, turn.getAndIncrement());
    }

    private int select(List<? extends ServerEndpoint> servers, int turn) {
        long now = System.nanoTime();
        int[] healthy = new int[servers.size()];
        int count = 0;
        int oldest = -1;
        long longest = -1;
        for (int i = 0; i < healthy.length; i++) {
            Long failed = failures.get(servers.get(i).address());
            long age = failed == null ? Long.MAX_VALUE : now - failed;
            if (age >= skipNanos) {
                healthy[count++] = i;
            } else if (age > longest) {
                longest = age;
                oldest = i;
            }
        }
        return count == 0 ? oldest : healthy[Math.floorMod(turn, count)];
    }

    private void failed(SocketAddress server) {
        long now = System.nanoTime();
        failures.values().removeIf(before -> now - before >= skipNanos); // drops servers that never return
        failures.put(server, now);
    }

    /** Receives the outcomes of the requests to one server from Vert.x. A request is represented by the time of its start. */
    private final class OutcomeListener implements InteractionMetrics<Long> {
        private volatile @Nullable SocketAddress server;

        @Override
        public Long initiateRequest() {
            return System.nanoTime();
        }

        @Override
        public void reportFailure(Long start, Throwable failure) {
            SocketAddress known = server;
            if (known != null
                    && (failure instanceof IOException || responses.getOrDefault(known, start) - start <= 0)) {
                failed(known);
            }
        }

        @Override
        public void reportResponseBegin(Long start) {
            SocketAddress known = server;
            if (known != null) {
                responses.put(known, System.nanoTime());
                failures.remove(known);
            }
        }
    }
}
