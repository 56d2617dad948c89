/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.identity;

import io.gossip.core.internal.hash.Fingerprints;
import io.gossip.core.internal.text.Utf8;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The identity of one run of a member: its node id, generation and advertised gossip address. Two identities are equal
 * only if all three parts are, so a member that restarts with a new generation has a new identity.
 *
 * <p>An identity caches its wire encoding, because writing and recognizing identities is most of a node's work.
 *
 * <p>The natural order is that of digest entries on the wire: by the UTF-8 bytes of the node id, then by the generation
 * as an unsigned number, then by the address.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class NodeIdentity implements Comparable<NodeIdentity> {
    private static final int MAX_NODE_ID_BYTES = 0xffff;

    private final String nodeId;
    private final long generation;
    private final GossipAddress gossipAddress;
    private final byte[] wireForm;
    private final int hash;
    private final long fingerprint;

    /** Raft names the sender of each message by it. Threads that race compute equal strings. */
    private @Nullable String text;

    /**
     * Creates an identity.
     *
     * @param nodeId the name of the member, at most 65,535 bytes of UTF-8; may be empty
     * @param generation an unsigned 64-bit number that increases at each restart
     * @param gossipAddress the address at which other members reach this one
     * @throws IllegalArgumentException if the node id is too long or contains an unpaired surrogate
     */
    public NodeIdentity(String nodeId, long generation, GossipAddress gossipAddress) {
        if (!Utf8.isWellFormed(nodeId)) {
            throw new IllegalArgumentException(
                    "node id must be valid Unicode text, but contains an unpaired surrogate");
        }
        this.nodeId = nodeId;
        this.generation = generation;
        this.gossipAddress = gossipAddress;
        this.wireForm = NodeIdentityWireEncoder.write(nodeId, generation, gossipAddress, MAX_NODE_ID_BYTES);
        this.hash = NodeIdentityWireEncoder.hash(wireForm, 0, wireForm.length);
        this.fingerprint = Fingerprints.of(wireForm);
    }

    /** {@return the name of the member; may be empty} */
    public String nodeId() {
        return nodeId;
    }

    /** {@return the generation, an unsigned 64-bit number} */
    public long generation() {
        return generation;
    }

    /** {@return the address other members use to reach this one} */
    public GossipAddress gossipAddress() {
        return gossipAddress;
    }

    /**
     * {@return a hash of the wire encoding that is the same on every machine} Protocol V2 uses it in place of the
     * identity.
     */
    public long fingerprint() {
        return fingerprint;
    }

    /** {@return the length of the wire encoding, in bytes} */
    public int wireLength() {
        return wireForm.length;
    }

    /**
     * Copies the wire encoding into an array.
     *
     * @param target the array, which receives {@link #wireLength()} bytes
     * @param offset the index of the first byte to write
     */
    public void writeTo(byte[] target, int offset) {
        System.arraycopy(wireForm, 0, target, offset, wireForm.length);
    }

    /**
     * Returns whether a range of bytes equals the wire encoding of this identity.
     *
     * @param bytes the array that holds the range
     * @param from the start of the range, inclusive
     * @param to the end of the range, exclusive
     */
    public boolean hasWireForm(byte[] bytes, int from, int to) {
        return Arrays.equals(wireForm, 0, wireForm.length, bytes, from, to);
    }

    /**
     * Computes the {@link #hashCode()} of an encoded identity without decoding it.
     *
     * @param bytes the array that holds the wire encoding
     * @param from the start of the encoding, inclusive
     * @param to the end of the encoding, exclusive
     */
    public static int hashOfWireForm(byte[] bytes, int from, int to) {
        return NodeIdentityWireEncoder.hash(bytes, from, to);
    }

    @Override
    public int compareTo(NodeIdentity other) {
        int byName = Utf8.compare(nodeId, other.nodeId);
        if (byName != 0) {
            return byName;
        }
        int byGeneration = Long.compareUnsigned(generation, other.generation);
        return byGeneration != 0 ? byGeneration : gossipAddress.compareTo(other.gossipAddress);
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof NodeIdentity that && hash == that.hash && Arrays.equals(wireForm, that.wireForm));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** {@return {@code node-id/generation@host:port}, for logs} */
    @Override
    public String toString() {
        String cached = text;
        if (cached == null) {
            cached = nodeId + "/" + Long.toUnsignedString(generation) + "@" + gossipAddress;
            text = cached;
        }
        return cached;
    }
}
