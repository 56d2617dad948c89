/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import java.util.List;

/**
 * The members whose {@linkplain io.gossip.core.identity.NodeIdentity#fingerprint fingerprints} begin with the same bits. A
 * newcomer changes one range and moves nobody into another, and peers need not agree on how many members there are.
 *
 * @param bits how many bits they share, 0 to {@value #MOST_BITS}
 * @param prefix these bits, as a number
 */
public record HashRange(int bits, int prefix) {
    /** How many bits of a fingerprint tell its place. */
    public static final int MOST_BITS = 30;

    /** Everybody. */
    public static final HashRange ALL = new HashRange(0, 0);

    /** Refuses a prefix that is longer than said, with an {@link IllegalArgumentException}. */
    public HashRange {
        if (bits < 0 || bits > MOST_BITS || prefix >>> bits != 0) {
            throw new IllegalArgumentException(
                    prefix + " is no prefix of " + bits + " bits, of " + MOST_BITS + " at most");
        }
    }

    /** {@return the place of a fingerprint: its first {@value #MOST_BITS} bits} */
    public static int placeOf(long fingerprint) {
        return (int) (fingerprint >>> (Long.SIZE - MOST_BITS));
    }

    /** {@return the first place in it} */
    public int start() {
        return prefix << (MOST_BITS - bits);
    }

    /** {@return the first place behind it} */
    public int end() {
        return (prefix + 1) << (MOST_BITS - bits);
    }

    /** {@return its lower and its upper half; nothing for a range of one place} */
    public List<HashRange> halves() {
        return bits == MOST_BITS
                ? List.of()
                : List.of(new HashRange(bits + 1, 2 * prefix), new HashRange(bits + 1, 2 * prefix + 1));
    }
}
