/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

import io.gossip.messaging.frame.PeerId;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * A direct-mapped cache of decoded peer ids. The frames on one connection name the same few peers, so the cache avoids
 * allocating and hashing their node ids for every message.
 *
 * <p>It holds at most {@value #SLOTS} peers, whose node ids have at most {@value #MAX_BYTES} bytes. Not thread-safe.
 */
final class DecodedPeerIdCache {
    static final int SLOTS = 64; // a power of two
    static final int MAX_BYTES = 128;

    private final @Nullable Entry[] slots = new Entry[SLOTS];

    private record Entry(byte[] nodeId, PeerId peer) {
        boolean matches(Buffer bytes, int from, int length, long generation, long run) {
            if (peer.generation() != generation || peer.run() != run || nodeId.length != length) {
                return false;
            }
            for (int i = 0; i < length; i++) {
                if (nodeId[i] != bytes.getByte(from + i)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Returns the cached peer whose node id equals the given bytes, or null if there is none. */
    @Nullable
    PeerId find(Buffer bytes, int from, int length, long generation, long run) {
        Entry known = slots[slot(generation, run, length == 0 ? 0 : bytes.getByte(from + length - 1))];
        return known != null && known.matches(bytes, from, length, generation, run) ? known.peer : null;
    }

    /** Caches a peer, and evicts the previous entry of its slot. */
    void put(byte[] nodeId, PeerId peer) {
        if (nodeId.length <= MAX_BYTES) {
            int last = nodeId.length == 0 ? 0 : nodeId[nodeId.length - 1];
            slots[slot(peer.generation(), peer.run(), last)] = new Entry(nodeId, peer);
        }
    }

    // Numbered node ids differ in their last byte, and sessions differ in their random run id.
    private static int slot(long generation, long run, int lastByte) {
        return (Long.hashCode(generation) * 31 + Long.hashCode(run) * 17 + lastByte) & (SLOTS - 1);
    }
}
