/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.util.function.BiPredicate;

/**
 * A fault of the links that a predicate selects. Losses and delays of overlapping impairments add up, and the lowest rate applies.
 *
 * @param links selects links by their source and their target
 * @param loss the probability that a packet is lost, from 0 to 1
 * @param delayNanos the additional latency
 * @param bytesPerSecond the highest rate of each link
 * @param dropsFragments whether every datagram of several packets is lost
 */
public record Impairment(
        BiPredicate<Machine, Machine> links,
        double loss,
        long delayNanos,
        long bytesPerSecond,
        boolean dropsFragments) {
    public static Impairment loss(BiPredicate<Machine, Machine> links, double loss) {
        return new Impairment(links, loss, 0, Long.MAX_VALUE, false);
    }

    public static Impairment delay(BiPredicate<Machine, Machine> links, long delayNanos) {
        return new Impairment(links, 0, delayNanos, Long.MAX_VALUE, false);
    }

    public static Impairment rate(BiPredicate<Machine, Machine> links, long bytesPerSecond) {
        return new Impairment(links, 0, 0, bytesPerSecond, false);
    }

    public static Impairment noFragments(BiPredicate<Machine, Machine> links) {
        return new Impairment(links, 0, 0, Long.MAX_VALUE, true);
    }
}
