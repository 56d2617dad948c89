/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.vertx.core.Handler;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.EventBus;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Watches the addresses of consumers whose handlers are hidden, as on the module path without {@code --add-opens}. With an outbound
 * interceptor, Vert.x only logs the exceptions of all sends, so these are installed only while there is such an address.
 *
 * <p><b>Threads:</b> confined to the context of the offers, except for the interceptors.
 */
final class Interceptors {
    private final EventBus bus;
    private final LongSupplier clock;
    private final Map<String, Deliveries> byAddress = new ConcurrentHashMap<>();
    private final Handler<DeliveryContext<Object>> inbound = this::received;
    private final Handler<DeliveryContext<Object>> outbound = this::sent;

    Interceptors(EventBus bus, LongSupplier clock) {
        this.bus = bus;
        this.clock = clock;
    }

    /** Watches exactly these addresses from now on. */
    void watch(Set<String> addresses) {
        boolean wasWatching = !byAddress.isEmpty();
        byAddress.keySet().retainAll(addresses);
        addresses.forEach(address -> byAddress.computeIfAbsent(address, first -> new Deliveries(clock)));
        if (!wasWatching && !addresses.isEmpty()) {
            bus.addOutboundInterceptor(outbound).addInboundInterceptor(inbound);
        } else if (wasWatching && addresses.isEmpty()) {
            bus.removeInboundInterceptor(inbound).removeOutboundInterceptor(outbound);
        }
    }

    /** {@return the work at an address, which is none unless the address is watched} */
    Deliveries at(String address) {
        return byAddress.getOrDefault(address, new Deliveries(clock));
    }

    private void received(DeliveryContext<Object> delivery) {
        Deliveries deliveries = byAddress.get(delivery.message().address());
        if (deliveries == null) {
            delivery.next();
        } else {
            deliveries.deliver(delivery.message(), message -> {
                delivery.next();
                return message;
            });
        }
    }

    private void sent(DeliveryContext<Object> delivery) {
        for (Deliveries deliveries : byAddress.values()) {
            deliveries.replied(delivery.message().address());
        }
        delivery.next();
    }
}
