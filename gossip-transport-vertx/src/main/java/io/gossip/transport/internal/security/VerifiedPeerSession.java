/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import org.jspecify.annotations.Nullable;

/**
 * The verified session of another member, with everything that is looked up for each of its datagrams. Not thread-safe.
 */
final class VerifiedPeerSession {
    /** The half of the session id that is not the map key. */
    final long last;

    final ReplayWindow replayWindow;

    /** The address from which the peer last responded to a challenge. */
    GossipAddress source;

    /** The cached cipher for its datagrams; null if it has not been created or was evicted. */
    @Nullable
    SessionKeyAndCipher cipher;

    /** Creates a session from the counter and the source of the response that verified it. */
    VerifiedPeerSession(Random128 session, long counter, GossipAddress source) {
        this.last = session.last();
        this.replayWindow = new ReplayWindow(counter);
        this.source = source;
    }
}
