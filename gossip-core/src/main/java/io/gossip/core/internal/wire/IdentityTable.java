/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the encoded identities of known members, so that decoding a digest allocates no identity objects for them.
 *
 * <p>Peers send digests in identity order, so the table first tries the successor of the last match, and then a hash
 * index. Untrusted senders choose node ids and can make them collide, so the number of probes is bounded. A known
 * member that is not found within that bound is decoded as a new, equal identity, which is slower but still correct.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class IdentityTable {
    private static final int MAX_PROBES = 16;

    /**
     * The size from which encodings are copied into one array. Fewer identities stay in the CPU cache anyway, so a copy
     * would only waste memory.
     */
    private static final int MIN_ENTRIES_TO_PACK = 256;

    private NodeIdentity[] entries = new NodeIdentity[0];

    // Either empty, or all encodings in digest order. Encoding i extends from ends[i] to ends[i + 1].
    private byte[] packedEncodings = {};
    private int[] ends = {};

    private int[] slots = new int[1]; // 1 + index of an entry, 0 where empty; linear probing
    private int mask;
    private int next;
    private int found;

    /** Creates an empty table. */
    public IdentityTable() {}

    /**
     * Replaces the identities that the table recognizes.
     *
     * @param sorted distinct identities in ascending order; any other order works, but is slower
     */
    public void replaceAll(List<NodeIdentity> sorted) {
        entries = sorted.toArray(NodeIdentity[]::new);
        int capacity = Integer.highestOneBit(Math.max(1, entries.length)) * 4;
        slots = new int[capacity];
        mask = capacity - 1;
        next = 0;
        found = 0;
        for (int i = 0; i < entries.length; i++) {
            index(i);
        }
        pack(entries.length < MIN_ENTRIES_TO_PACK ? 0 : entries.length);
    }

    private void pack(int count) {
        ends = new int[count + 1];
        for (int i = 0; i < count; i++) {
            ends[i + 1] = Math.addExact(ends[i], entries[i].wireLength());
        }
        packedEncodings = new byte[ends[count]];
        for (int i = 0; i < count; i++) {
            entries[i].writeTo(packedEncodings, ends[i]);
        }
    }

    /**
     * Tries to match the successor of the last match. An encoding contains its own length, so a match is always a whole
     * identity.
     *
     * @param bytes the input
     * @param from the start of the encoded identity, inclusive
     * @param limit the end of the input, exclusive
     * @return the length of the encoding, in which case {@link #found} returns the identity; 0 if it does not match
     */
    int findNext(byte[] bytes, int from, int limit) {
        if (next == entries.length) {
            return 0;
        }
        int length = packedEncodings.length == 0 ? entries[next].wireLength() : ends[next + 1] - ends[next];
        if (length > limit - from || !isNext(bytes, from, from + length)) {
            return 0;
        }
        hit(next);
        return length;
    }

    private boolean isNext(byte[] bytes, int from, int to) {
        return packedEncodings.length == 0
                ? entries[next].hasWireForm(bytes, from, to)
                : Arrays.equals(packedEncodings, ends[next], ends[next + 1], bytes, from, to);
    }

    /** Returns the last match. */
    NodeIdentity found() {
        return entries[found];
    }

    /**
     * Looks up an encoded identity in the hash index.
     *
     * @param bytes the input
     * @param from the start of the encoded identity, inclusive
     * @param to its end, exclusive
     * @return the identity, or {@code null} if it was not found, in which case it may still equal a known one
     */
    @Nullable
    NodeIdentity find(byte[] bytes, int from, int to) {
        int hash = spread(NodeIdentity.hashOfWireForm(bytes, from, to));
        for (int probe = 0; probe < MAX_PROBES; probe++) {
            int slot = slots[(hash + probe) & mask];
            if (slot == 0) {
                return null;
            }
            if (entries[slot - 1].hasWireForm(bytes, from, to)) {
                return hit(slot - 1);
            }
        }
        return null;
    }

    /** {@return the number of identities in the table} */
    public int size() {
        return entries.length;
    }

    private NodeIdentity hit(int index) {
        found = index;
        next = index + 1 == entries.length ? 0 : index + 1;
        return entries[index];
    }

    private void index(int entry) {
        int hash = spread(entries[entry].hashCode());
        for (int probe = 0; probe < MAX_PROBES; probe++) {
            int at = (hash + probe) & mask;
            if (slots[at] == 0) {
                slots[at] = entry + 1;
                return;
            }
        }
    }

    // The low bits of a polynomial hash are poorly distributed, so this folds in the high bits.
    private static int spread(int hash) {
        int mixed = hash * 0x9e3779b9;
        return mixed ^ mixed >>> 16;
    }

    @Override
    public String toString() {
        return "IdentityTable" + Arrays.toString(entries);
    }
}
