/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** One direction between two machines. It sends one packet at a time, so the traffic on a slow link queues. */
final class Link {
    private static final long BYTES_PER_SECOND = 125_000_000;
    private static final long LATENCY_NANOS = 100_000;
    private static final long JITTER_NANOS = 200_000;
    private static final long MAX_QUEUE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int HEADER_BYTES = 50;
    private static final int FRAGMENT_BYTES = 1_480;

    private final Fabric fabric;
    private final Machine source;
    private final Machine target;
    private final SplittableRandom random;
    private long idleAtNanos;
    private long lastSegmentNanos;

    Link(Fabric fabric, Machine source, Machine target) {
        this.fabric = fabric;
        this.source = source;
        this.target = target;
        this.random = fabric.scheduler().random("link " + source + " " + target);
    }

    /** Sends a datagram. It may overtake others, and is lost if one of its IP fragments is. */
    void sendDatagram(int bytes, Runnable arrival) {
        send(bytes, 1 + bytes / FRAGMENT_BYTES, false, arrival);
    }

    /** Sends a TCP segment. Segments keep their order, so an acknowledgement proves the loss of earlier ones. */
    void sendSegment(int bytes, Runnable arrival) {
        send(bytes, 1, true, arrival);
    }

    long bytesPerSecond() {
        long rate = BYTES_PER_SECOND;
        for (Impairment impairment : fabric.impairments()) {
            rate = applies(impairment) ? Math.min(rate, impairment.bytesPerSecond()) : rate;
        }
        return rate;
    }

    private boolean applies(Impairment impairment) {
        return !source.equals(target) && impairment.links().test(source, target);
    }

    private void send(int bytes, int packets, boolean isOrdered, Runnable arrival) {
        long now = fabric.scheduler().nowNanos();
        fabric.trace().add(now);
        fabric.trace().add(((long) target.address().hashCode() << Integer.SIZE) | bytes);
        if (!source.isUp() || idleAtNanos - now > MAX_QUEUE_NANOS) {
            return;
        }
        fabric.countSent(bytes + packets * HEADER_BYTES);
        long delayNanos = 0;
        for (Impairment impairment : fabric.impairments()) {
            if (applies(impairment)) {
                if (impairment.dropsFragments() && packets > 1) {
                    return;
                }
                if (impairment.loss() > 0 && random.nextDouble() >= StrictMath.pow(1 - impairment.loss(), packets)) {
                    return;
                }
                delayNanos += impairment.delayNanos();
            }
        }
        idleAtNanos = Math.max(now, idleAtNanos) + TimeUnit.SECONDS.toNanos(bytes + HEADER_BYTES) / bytesPerSecond();
        long arrivalNanos = idleAtNanos + LATENCY_NANOS + delayNanos + random.nextLong(JITTER_NANOS + delayNanos / 4);
        if (isOrdered) {
            arrivalNanos = Math.max(arrivalNanos, lastSegmentNanos);
            lastSegmentNanos = arrivalNanos;
        }
        fabric.scheduler().after(arrivalNanos - now, () -> {
            if (target.isUp()) {
                arrival.run();
            }
        });
    }
}
