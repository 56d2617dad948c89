/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ConnectTimeoutException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lets the connect timeout follow the round trip to each address. Confined to the node's event loop.
 *
 * <p>A short timeout finds the end of an outage sooner than the kernel's retransmissions do, so failures alone must not extend it.
 * Instead, a timeout starts one patient attempt, whose only purpose is to measure. Each established connection sets the timeout to
 * twice its own time, so the first quick one ends the extension.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing fails only if the channel is already closed
final class ConnectTimeouts {
    /** The kernel accepts for a slow or paused process, so only the network can make an attempt slower. */
    static final int MIN_MILLIS = 1_000;

    /** Shorter than the connect timeout of any operating system, which the JDK reports like a refusal. */
    static final int MAX_MILLIS = 8_000;

    private static final int MAX_SLOW_ADDRESSES = 4_096;
    private static final int MAX_MEASUREMENTS = 16;

    private final LongSupplier nanoTime;
    private final Function<GossipAddress, ChannelFuture> patientAttempt;
    private final SequencedMap<GossipAddress, Integer> extended = new LinkedHashMap<>();
    private final Map<GossipAddress, Channel> measuring = new LinkedHashMap<>();
    private boolean isClosed;

    /** {@code patientAttempt} connects with a timeout of {@link #MAX_MILLIS}. */
    ConnectTimeouts(LongSupplier nanoTime, Function<GossipAddress, ChannelFuture> patientAttempt) {
        this.nanoTime = nanoTime;
        this.patientAttempt = patientAttempt;
    }

    int millis(GossipAddress target) {
        return extended.getOrDefault(target, MIN_MILLIS);
    }

    /** Learns from an attempt that has just begun. */
    void observe(GossipAddress target, ChannelFuture attempt) {
        long startNanos = nanoTime.getAsLong();
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                connected(target, startNanos);
            } else if (done.cause() instanceof ConnectTimeoutException) {
                measure(target);
            }
        });
    }

    private void measure(GossipAddress target) {
        if (isClosed || measuring.size() >= MAX_MEASUREMENTS || measuring.containsKey(target)) {
            return;
        }
        long startNanos = nanoTime.getAsLong();
        ChannelFuture attempt = patientAttempt.apply(target);
        measuring.put(target, attempt.channel());
        attempt.addListener(done -> {
            if (done.isSuccess()) {
                connected(target, startNanos);
            } else {
                measuring.remove(target, attempt.channel());
            }
        });
    }

    private void connected(GossipAddress target, long startNanos) {
        long millis = 2 * TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - startNanos);
        extended.remove(target);
        if (millis > MIN_MILLIS) {
            extended.put(target, (int) Math.min(MAX_MILLIS, millis));
        }
        if (extended.size() > MAX_SLOW_ADDRESSES) {
            extended.pollFirstEntry();
        }
        Channel measurement = measuring.remove(target);
        if (measurement != null) {
            measurement.close();
        }
    }

    void close() {
        isClosed = true;
        List.copyOf(measuring.values()).forEach(Channel::close);
    }
}
