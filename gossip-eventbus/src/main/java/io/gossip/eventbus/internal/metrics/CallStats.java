/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.metrics;

import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The figures of the calls by name at one address prefix, for each service that has an open client. Clients can exist before their
 * member, and without Micrometer, so they count here, and {@link CallMeters} only reads.
 *
 * <p>The admin server has a prefix of its own. The other prefixes on its node {@linkplain #reportTo report} to it.
 *
 * <p><b>Threads:</b> thread-safe. The lock of a reporting instance is taken before that of the total.
 */
public final class CallStats {
    /** The present state of one client. It is read on any thread. */
    public interface Client {
        int waiting();

        /** {@return the addresses of the providers that the client avoids} */
        List<String> avoided();
    }

    /** Is called under the lock. */
    interface Listener {
        void added(String name, Service service);

        void removed(String name);
    }

    /** The sum over the clients of one service. */
    public static final class Service {
        private final Set<Client> clients = ConcurrentHashMap.newKeySet();
        private final LongAdder[] calls = Stream.generate(LongAdder::new)
                .limit(CallOutcome.values().length)
                .toArray(LongAdder[]::new);
        private volatile @Nullable Service total;

        private Service() {}

        @SuppressWarnings("EnumOrdinal")
        private LongAdder counter(CallOutcome outcome) {
            return calls[outcome.ordinal()];
        }

        public void count(CallOutcome outcome) {
            counter(outcome).increment();
            Service sum = total;
            if (sum != null) {
                sum.count(outcome);
            }
        }

        long calls(CallOutcome outcome) {
            return counter(outcome).sum();
        }

        long waiting() {
            return clients.stream().mapToLong(Client::waiting).sum();
        }

        long avoided() {
            return clients.stream()
                    .flatMap(client -> client.avoided().stream())
                    .distinct()
                    .count();
        }
    }

    private final Map<String, Service> services = new LinkedHashMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private @Nullable CallStats total;

    private CallStats() {}

    public static CallStats of(Vertx vertx, String addressPrefix) {
        return PerVertx.get(vertx, "calls of " + addressPrefix, CallStats.class, CallStats::new);
    }

    public synchronized Service add(String name, Client client) {
        Service service = services.get(name);
        if (service == null) {
            service = new Service();
            services.put(name, service);
            for (Listener listener : listeners) {
                listener.added(name, service);
            }
        }
        service.clients.add(client);
        if (total != null) {
            service.total = total.add(name, client);
        }
        return service;
    }

    /** Also counts the present and later clients in another instance, from now on. */
    public synchronized void reportTo(CallStats sum) {
        total = sum;
        services.forEach((name, service) -> service.clients.forEach(client -> service.total = sum.add(name, client)));
    }

    /** Undoes {@link #reportTo}. */
    public synchronized void stopReporting() {
        CallStats sum = total;
        if (sum != null) {
            total = null;
            services.forEach((name, service) -> {
                service.total = null;
                service.clients.forEach(client -> sum.remove(name, client));
            });
        }
    }

    /** Removes a client, unless that has been done. The service ends with its last one. */
    public synchronized void remove(String name, Client client) {
        if (total != null) {
            total.remove(name, client);
        }
        Service service = services.get(name);
        if (service != null && service.clients.remove(client) && service.clients.isEmpty()) {
            services.remove(name);
            listeners.forEach(listener -> listener.removed(name));
        }
    }

    synchronized void attach(Listener listener) {
        listeners.add(listener);
        services.forEach(listener::added);
    }

    synchronized void detach(Listener listener) {
        if (listeners.remove(listener)) {
            services.keySet().forEach(listener::removed);
        }
    }
}
