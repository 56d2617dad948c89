/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.resolver;

import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.endpoint.InteractionMetrics;
import io.vertx.core.net.endpoint.LoadBalancer;
import io.vertx.core.net.endpoint.ServerEndpoint;
import io.vertx.core.net.endpoint.ServerSelector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Takes servers in turn and passes over those that failed lately. What it knows of them outlives the lists of servers: a crash
 * is often followed by changes of members, and each of them makes a new list. <b>Threads:</b> thread-safe.
 */
final class FailureAwareLoadBalancer implements LoadBalancer {
    private final long passOverNanos;
    private final Map<SocketAddress, Long> failures = new ConcurrentHashMap<>(); // when, by System.nanoTime()

    /** Passes over a server for some time after each of its failures. */
    FailureAwareLoadBalancer(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time to pass over a server must not be negative, was " + time);
        }
        passOverNanos =
                time.compareTo(Duration.ofDays(1)) > 0 ? Duration.ofDays(1).toNanos() : time.toNanos();
    }

    @Override
    public InteractionMetrics<?> newMetrics() {
        return new Experience();
    }

    @Override
    public ServerSelector selector(List<? extends ServerEndpoint> servers) {
        for (ServerEndpoint server : servers) {
            if (server.metrics() instanceof Experience experience) {
                experience.server = server.address();
            }
        }
        AtomicInteger turn = new AtomicInteger(ThreadLocalRandom.current().nextInt());
        return () -> select(servers, turn.getAndIncrement());
    }

    private int select(List<? extends ServerEndpoint> servers, int turn) {
        long now = System.nanoTime();
        int[] good = new int[servers.size()];
        int count = 0;
        int oldest = -1;
        long longest = -1;
        for (int i = 0; i < good.length; i++) {
            Long failed = failures.get(servers.get(i).address());
            long age = failed == null ? Long.MAX_VALUE : now - failed;
            if (age >= passOverNanos) {
                good[count++] = i;
            } else if (age > longest) {
                longest = age;
                oldest = i;
            }
        }
        return count == 0 ? oldest : good[Math.floorMod(turn, count)];
    }

    private void failed(SocketAddress server) {
        long now = System.nanoTime();
        failures.values().removeIf(before -> now - before >= passOverNanos); // of servers that never come back
        failures.put(server, now);
    }

    /** What Vert.x tells of the requests to one server. */
    private final class Experience implements InteractionMetrics<Object> {
        private volatile @Nullable SocketAddress server;

        @Override
        public void reportFailure(@Nullable Object request, Throwable failure) {
            SocketAddress known = server;
            if (known != null) {
                failed(known);
            }
        }

        @Override
        public void reportResponseBegin(@Nullable Object request) {
            SocketAddress known = server;
            if (known != null) {
                failures.remove(known);
            }
        }
    }
}
