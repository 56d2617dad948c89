/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.vertx.core.Handler;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The work in progress at the offered addresses. Unlike a server, a consumer cannot shut down gracefully, so two interceptors watch its
 * messages and replies. Every message of the member passes them, so they are installed only while there is such an address.
 *
 * <p><b>Threads:</b> confined to the context of the offers, except for the interceptors.
 */
final class Deliveries {
    /** Further requests are not awaited. */
    private static final int MAX_OPEN = 65_536;

    /** A handler need not reply, so a request that is older than the default timeout of the bus no longer counts. */
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The calls of an address's handlers, without publications, which never cease. */
    private static final class Calls {
        final LongAdder begun = new LongAdder();
        final LongAdder ended = new LongAdder();
    }

    private record Request(Calls at, long arrivalNanos) {}

    private final EventBus bus;
    private final LongSupplier clock;
    private final Map<String, Calls> byAddress = new ConcurrentHashMap<>();

    /** The requests without a reply, by their reply address. */
    private final Map<String, Request> open = new ConcurrentHashMap<>();

    private final Handler<DeliveryContext<Object>> inbound = this::received;
    private final Handler<DeliveryContext<Object>> outbound = this::sent;
    private volatile long sweptAtNanos;

    Deliveries(EventBus bus, LongSupplier clock) {
        this.bus = bus;
        this.clock = clock;
        sweptAtNanos = clock.getAsLong();
    }

    /** Watches exactly these addresses from now on. */
    void watch(Set<String> addresses) {
        boolean wasWatching = !byAddress.isEmpty();
        byAddress.keySet().retainAll(addresses);
        addresses.forEach(address -> byAddress.computeIfAbsent(address, first -> new Calls()));
        if (!wasWatching && !addresses.isEmpty()) {
            bus.addOutboundInterceptor(outbound).addInboundInterceptor(inbound);
        } else if (wasWatching && addresses.isEmpty()) {
            bus.removeInboundInterceptor(inbound).removeOutboundInterceptor(outbound);
            open.clear();
        }
    }

    private void received(DeliveryContext<Object> delivery) {
        Message<?> message = delivery.message();
        Calls calls = message.isSend() ? byAddress.get(message.address()) : null;
        if (calls == null) {
            delivery.next();
            return;
        }
        if (message.replyAddress() != null) {
            opened(message.replyAddress(), new Request(calls, clock.getAsLong()));
        }
        calls.begun.increment();
        try {
            delivery.next(); // calls the handler, which a virtual thread may suspend
        } finally {
            calls.ended.increment();
        }
    }

    private void opened(String replyAddress, Request request) {
        long nowNanos = request.arrivalNanos();
        if (nowNanos - sweptAtNanos > MAX_AGE_NANOS) {
            sweptAtNanos = nowNanos;
            open.values().removeIf(old -> nowNanos - old.arrivalNanos() > MAX_AGE_NANOS);
        }
        if (open.size() < MAX_OPEN) {
            open.put(replyAddress, request);
        }
    }

    private void sent(DeliveryContext<Object> delivery) {
        if (!open.isEmpty()) {
            open.remove(delivery.message().address());
        }
        delivery.next();
    }

    /** {@return tells whether an address has no work in progress, and has got none since the previous question} The first answer is no. */
    BooleanSupplier idle(String address) {
        Calls calls = byAddress.getOrDefault(address, new Calls());
        long[] previous = {-1};
        return () -> {
            long ended = calls.ended.sum();
            boolean isQuiet = ended == previous[0] && ended == calls.begun.sum();
            previous[0] = ended;
            return isQuiet && hasAnswered(calls, clock.getAsLong());
        };
    }

    /** {@return tells whether the requests that an address has got by now have their replies} */
    BooleanSupplier answered(String address) {
        Calls calls = byAddress.getOrDefault(address, new Calls());
        long untilNanos = clock.getAsLong();
        return () -> hasAnswered(calls, untilNanos);
    }

    private boolean hasAnswered(Calls calls, long untilNanos) {
        return open.values().stream()
                .filter(request -> request.at().equals(calls))
                .mapToLong(request -> untilNanos - request.arrivalNanos())
                .noneMatch(ageNanos -> ageNanos >= 0 && ageNanos <= MAX_AGE_NANOS);
    }
}
