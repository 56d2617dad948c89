/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import org.jspecify.annotations.Nullable;

/** A start of another member that has shown that it is alive: all that is looked up for each of its datagrams. Confined. */
final class PeerSession {
    /** The half of its number that it is not found by. */
    final long last;

    final ReplayWindow counters;

    /** Where it has answered last. */
    GossipAddress source;

    /** Opens what it seals; null if it has to be made, or made again. */
    @Nullable
    SessionCipher cipher;

    /** {@code counter} and {@code source} are those by which it has shown that. */
    PeerSession(Random128 start, long counter, GossipAddress source) {
        this.last = start.last();
        this.counters = new ReplayWindow(counter);
        this.source = source;
    }
}
