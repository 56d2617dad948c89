/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.reconcile.Digest;
import java.util.Arrays;
import java.util.List;

/**
 * The entries of the local digest, already encoded for sending. Between messages, the heartbeats and versions are
 * updated in place. The identities are encoded again only when members are added or removed.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class DigestImage {
    private byte[] bytes = new byte[0];
    private int length;
    private int[] numbersAt = new int[0]; // the offset of each entry's heartbeat and versions
    private int size;

    /** Creates the image of an empty digest. */
    public DigestImage() {}

    /**
     * Replaces all entries with one per identity, whose heartbeat and versions are 0.
     *
     * @param sorted distinct identities in ascending order, which is the order on the wire
     */
    public void layout(List<NodeIdentity> sorted) {
        size = sorted.size();
        if (numbersAt.length < size) {
            numbersAt = new int[size + size / 4];
        }
        ensureCapacity(sorted);
        int at = 0;
        for (int i = 0; i < size; i++) {
            NodeIdentity identity = sorted.get(i);
            identity.writeTo(bytes, at);
            at += identity.wireLength();
            numbersAt[i] = at;
            Arrays.fill(bytes, at, at + GossipWireFormat.DIGEST_NUMBERS_BYTES, (byte) 0);
            at += GossipWireFormat.DIGEST_NUMBERS_BYTES;
        }
        length = at;
    }

    /**
     * Sets the heartbeat and the versions of one entry. All three are unsigned.
     *
     * @param index the position of the entry's identity in the list that was last passed to {@link #layout}
     * @throws IndexOutOfBoundsException if there is no such entry
     */
    public void set(int index, long heartbeat, long lastGcVersion, long maxVersion) {
        if (index < 0 || index >= size) {
            throw new IndexOutOfBoundsException(index);
        }
        int at = numbersAt[index];
        GossipWireFormat.putU64(bytes, at, heartbeat);
        GossipWireFormat.putU64(bytes, at + Long.BYTES, lastGcVersion);
        GossipWireFormat.putU64(bytes, at + 2 * Long.BYTES, maxVersion);
    }

    /** {@return the number of entries} */
    public int size() {
        return size;
    }

    /** {@return the length of all entries in bytes, without the entry count or block headers} */
    public int plainBytes() {
        return length;
    }

    /** Returns the buffer whose first {@link #plainBytes()} bytes are the entries. */
    byte[] bytes() {
        return bytes;
    }

    private void ensureCapacity(List<NodeIdentity> sorted) {
        long needed = 0;
        for (NodeIdentity identity : sorted) {
            needed += identity.wireLength() + GossipWireFormat.DIGEST_NUMBERS_BYTES;
        }
        if (needed > Integer.MAX_VALUE / 2) {
            throw new IllegalArgumentException("the digest would take " + needed
                    + " bytes, but must be smaller than 1 GiB; pass fewer identities");
        }
        if (bytes.length < needed) {
            bytes = new byte[(int) (needed + needed / 4)];
        }
    }

    /** Decodes the entries for protocol V2, which encodes numbers differently. */
    Digest toDigest() {
        BoundsCheckedWireReader in = new BoundsCheckedWireReader(position -> position);
        in.reset(bytes(), 0, plainBytes());
        IdentityTable none = new IdentityTable();
        Digest.Builder entries = new Digest.Builder(size());
        try {
            while (in.remaining() > 0) {
                MessageReader.addEntry(in, none, entries);
            }
        } catch (MalformedDatagramException e) {
            throw new AssertionError("the local digest could not be decoded; please report this bug", e);
        }
        return entries.build();
    }
}
