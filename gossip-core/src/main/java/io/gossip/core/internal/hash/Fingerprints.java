/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.hash;

/**
 * The hash functions of protocol V2. They are part of the wire protocol and must not change. They detect accidental
 * differences, but do not protect against forgery.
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
