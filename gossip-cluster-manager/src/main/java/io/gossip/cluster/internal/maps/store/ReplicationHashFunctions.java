/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

/** The non-cryptographic hash functions of the replication protocol. Changing one changes the protocol. */
public final class ReplicationHashFunctions {
    private static final long FNV_PRIME = 0x100000001b3L;

    private ReplicationHashFunctions() {}

    /** {@return the value with its bits spread evenly, by the finalizer of SplitMix64} */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    /** {@return the hash extended by a text, by FNV-1a over its UTF-16 code units} */
    public static long add(long hash, String text) {
        long result = hash;
        for (int i = 0; i < text.length(); i++) {
            result = (result ^ text.charAt(i)) * FNV_PRIME;
        }
        return mix(result + text.length());
    }
}
