/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.hash;

import java.nio.charset.StandardCharsets;

/**
 * The hash functions of protocol V2, of key ownership and of voter rosters. All members must agree on them, so they must not change.
 * They detect accidental differences, but do not protect against forgery.
 */
public final class Fingerprints {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private Fingerprints() {}

    /**
     * Returns the mixed FNV-1a hash. Plain FNV-1a has similar high bits for inputs that differ only in their last
     * bytes, such as the port.
     */
    public static long of(byte[] bytes) {
        long hash = FNV_OFFSET;
        for (byte next : bytes) {
            hash = (hash ^ (next & 0xff)) * FNV_PRIME;
        }
        return mix(hash);
    }

    /** {@return the hash of a text's UTF-8 bytes} An unpaired surrogate counts as a question mark. */
    public static long of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Applies the finalizer of SplitMix64, which makes each output bit depend on all input bits.
     *
     * @return the mixed value
     */
    public static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }
}
