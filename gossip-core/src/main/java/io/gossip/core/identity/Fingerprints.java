/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.identity;

/** The hash functions of protocol version 2. They are part of the protocol, and keep accidents apart, not attackers. */
public final class Fingerprints {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private Fingerprints() {}

    /** FNV-1a, mixed: by itself it leaves the first bits alike where only the last bytes differ, as ports do. */
    static long of(byte[] bytes) {
        long hash = FNV_OFFSET;
        for (byte next : bytes) {
            hash = (hash ^ (next & 0xff)) * FNV_PRIME;
        }
        return mix(hash);
    }

    /** {@return a number of which each bit depends on all bits of the given one: the finisher of SplitMix64} */
    public static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }
}
