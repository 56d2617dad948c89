/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.internal.vertx.MessageConsumers;
import io.vertx.core.eventbus.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The work in progress at an offered consumer. Unlike a server, a consumer cannot shut down gracefully, so this watches the calls of its
 * handler and their replies.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Deliveries implements MessageConsumers.Tap {
    /** Further requests are not awaited. */
    private static final int MAX_OPEN = 65_536;

    /** A handler need not reply, so a request that is older than the default timeout of the bus no longer counts. */
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier clock;
    private final Backlog backlog = new Backlog();

    /** All calls of the handler. */
    private final LongAdder taken = new LongAdder();

    /** With {@link #ended}, it counts the calls of the handler without publications, which never cease. */
    private final LongAdder begun = new LongAdder();

    private final LongAdder ended = new LongAdder();

    /** When the requests without a reply have arrived, by their reply address. */
    private final Map<String, Long> open = new ConcurrentHashMap<>();

    private volatile long sweptAtNanos;

    Deliveries(LongSupplier clock) {
        this.clock = clock;
        sweptAtNanos = clock.getAsLong();
    }

    @Override
    public Object deliver(Message<Object> message, Function<Message<Object>, Object> handler) {
        taken.increment();
        if (!message.isSend()) {
            return handler.apply(message);
        }
        begun.increment();
        try {
            String replyAddress = message.replyAddress();
            return handler.apply(replyAddress == null ? message : opened(message, replyAddress));
        } finally {
            ended.increment(); // a virtual thread may have suspended the handler meanwhile
        }
    }

    private Message<Object> opened(Message<Object> message, String replyAddress) {
        long nowNanos = clock.getAsLong();
        if (nowNanos - sweptAtNanos > MAX_AGE_NANOS) {
            sweptAtNanos = nowNanos;
            open.values().removeIf(arrivalNanos -> nowNanos - arrivalNanos > MAX_AGE_NANOS);
        }
        if (open.size() >= MAX_OPEN) {
            return message;
        }
        open.put(replyAddress, nowNanos);
        return new WatchedRequest<>(message, () -> replied(replyAddress));
    }

    void replied(String replyAddress) {
        open.remove(replyAddress);
    }

    /** Records how many messages wait for the handler now. */
    void sample(long waiting) {
        backlog.sample(taken.sum(), waiting, clock.getAsLong());
    }

    boolean isStalled() {
        return backlog.isStalled();
    }

    /** {@return tells whether there is no work in progress, and has been none since the previous question} The first answer is no. */
    BooleanSupplier idle() {
        long[] previous = {-1};
        return () -> {
            long calls = ended.sum();
            boolean isQuiet = calls == previous[0] && calls == begun.sum();
            previous[0] = calls;
            return isQuiet && hasAnswered(clock.getAsLong());
        };
    }

    /** {@return tells whether the requests that have arrived by now have their replies} */
    BooleanSupplier answered() {
        long untilNanos = clock.getAsLong();
        return () -> hasAnswered(untilNanos);
    }

    private boolean hasAnswered(long untilNanos) {
        return open.values().stream()
                .mapToLong(arrivalNanos -> untilNanos - arrivalNanos)
                .noneMatch(ageNanos -> ageNanos >= 0 && ageNanos <= MAX_AGE_NANOS);
    }
}
