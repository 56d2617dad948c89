/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import java.util.List;

/**
 * A range of hash positions: the members whose {@linkplain io.gossip.core.identity.NodeIdentity#fingerprint
 * fingerprints} share a prefix. A joining member changes only one range and moves no other member, and peers need not
 * agree on the number of members.
 *
 * @param bits the length of the prefix, 0 to {@value #MOST_BITS}
 * @param prefix the prefix as a number
 */
public record HashRange(int bits, int prefix) {
    /** The maximum length of a prefix, which is the number of fingerprint bits that form a hash position. */
    public static final int MOST_BITS = 30;

    /** The range that contains all members. */
    public static final HashRange ALL = new HashRange(0, 0);

    /**
     * Validates the range.
     *
     * @throws IllegalArgumentException if {@code bits} is out of range, or the prefix has more bits than that
     */
    public HashRange {
        if (bits < 0 || bits > MOST_BITS || prefix >>> bits != 0) {
            throw new IllegalArgumentException("invalid hash range: bits must be 0 to " + MOST_BITS
                    + " and the prefix must fit into them, but bits is " + bits + " and prefix is " + prefix);
        }
    }

    /** {@return the hash position of a fingerprint, which is its first {@value #MOST_BITS} bits} */
    public static int placeOf(long fingerprint) {
        return (int) (fingerprint >>> (Long.SIZE - MOST_BITS));
    }

    /** {@return the first hash position of this range, inclusive} */
    public int start() {
        return prefix << (MOST_BITS - bits);
    }

    /** {@return the end of this range, exclusive} */
    public int end() {
        return (prefix + 1) << (MOST_BITS - bits);
    }

    /** {@return the lower and the upper half of this range, or an empty list if it has only one position} */
    public List<HashRange> halves() {
        return bits == MOST_BITS
                ? List.of()
                : List.of(new HashRange(bits + 1, 2 * prefix), new HashRange(bits + 1, 2 * prefix + 1));
    }
}
