/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;

/**
 * The behaviour of the simulated network on every link.
 *
 * @param loss the loss model
 * @param latency the latency model
 * @param duplicate the fraction of datagrams that arrive twice, from 0 to 1
 * @param reorder the fraction of datagrams that are delayed so that others overtake them, from 0 to 1
 * @param reorderDelay the maximum additional delay of those datagrams
 * @param datagramLimit the size above which datagrams are dropped, in bytes
 */
public record NetworkSettings(
        Loss loss, Latency latency, double duplicate, double reorder, Duration reorderDelay, int datagramLimit) {
    /** A network without loss, with a latency of one millisecond, that carries UDP datagrams of any size. */
    public static final NetworkSettings DEFAULT = new NetworkSettings(
            new Loss.Uniform(0), new Latency.Constant(Duration.ofMillis(1)), 0, 0, Duration.ZERO, 65_507);

    /** A model of datagram loss. */
    public sealed interface Loss {
        /** Every datagram is lost with the same probability, from 0 to 1. */
        record Uniform(double share) implements Loss {}

        /**
         * Loss occurs in bursts, following a two-state Markov chain per receiver (Gilbert, Bell System Technical
         * Journal 39, 1960).
         *
         * @param enter the probability per datagram that a burst begins
         * @param leave the probability per datagram that a burst ends
         * @param within the fraction of datagrams that are lost during a burst
         */
        record Burst(double enter, double leave, double within) implements Loss {}

        /**
         * Every IP fragment is lost with the same probability. A datagram is lost if any of its fragments is.
         *
         * @param share the probability per fragment, from 0 to 1
         * @param mtu the maximum size of an IPv4 packet, in bytes; at least {@value #MIN_MTU}
         */
        record PerFragment(double share, int mtu) implements Loss {
            /** The minimum MTU of IPv4, in bytes. */
            public static final int MIN_MTU = 68;

            private static final int IP_HEADER_BYTES = 20;
            private static final int UDP_HEADER_BYTES = 8;

            public PerFragment {
                if (mtu < MIN_MTU) {
                    throw new IllegalArgumentException("the MTU must be at least " + MIN_MTU + ", was " + mtu);
                }
            }

            /**
             * Returns the number of packets that carry a datagram.
             *
             * @param datagramBytes the size of the UDP payload
             * @return at least 1
             */
            public int fragments(int datagramBytes) {
                int payloadBytes = mtu - IP_HEADER_BYTES;
                int beyondLast = Math.max(0, UDP_HEADER_BYTES + datagramBytes - payloadBytes);
                int perFragment = payloadBytes / 8 * 8; // offsets count in units of 8 bytes
                return 1 + (beyondLast + perFragment - 1) / perFragment;
            }
        }
    }

    /** A model of one-way latency. */
    public sealed interface Latency {
        /** Every datagram has the same latency. */
        record Constant(Duration delay) implements Latency {}

        /**
         * Latencies are uniformly distributed.
         *
         * @param least the minimum
         * @param most the maximum
         */
        record Uniform(Duration least, Duration most) implements Latency {}

        /**
         * Latencies are log-normally distributed: most are near the median, and a few are far above it.
         *
         * @param median the median
         * @param sigma the standard deviation of the logarithm; 0.5 is mild, and 1.5 gives a long tail
         */
        record LogNormal(Duration median, double sigma) implements Latency {}
    }

    /** A change to one network setting. */
    public sealed interface Change {
        /** Replaces the loss model. */
        record ToLoss(Loss loss) implements Change {}

        /** Replaces the latency model. */
        record ToLatency(Latency latency) implements Change {}

        /** Sets the fraction of duplicated datagrams, from 0 to 1. */
        record ToDuplicate(double share) implements Change {}

        /**
         * Sets the reordering of datagrams.
         *
         * @param share the fraction of datagrams that are delayed, from 0 to 1
         * @param delay the maximum additional delay
         */
        record ToReorder(double share, Duration delay) implements Change {}

        /** Sets the size of the largest datagram that the network delivers. */
        record ToDatagramLimit(int bytes) implements Change {}
    }

    /**
     * Returns a copy of these settings with one change.
     *
     * @param change the setting and its new value
     */
    public NetworkSettings with(Change change) {
        return switch (change) {
            case Change.ToLoss to ->
                new NetworkSettings(to.loss(), latency, duplicate, reorder, reorderDelay, datagramLimit);
            case Change.ToLatency to ->
                new NetworkSettings(loss, to.latency(), duplicate, reorder, reorderDelay, datagramLimit);
            case Change.ToDuplicate to ->
                new NetworkSettings(loss, latency, to.share(), reorder, reorderDelay, datagramLimit);
            case Change.ToReorder to ->
                new NetworkSettings(loss, latency, duplicate, to.share(), to.delay(), datagramLimit);
            case Change.ToDatagramLimit to ->
                new NetworkSettings(loss, latency, duplicate, reorder, reorderDelay, to.bytes());
        };
    }
}
