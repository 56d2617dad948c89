/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.NodeIdentity;

/**
 * This member's endpoint for {@linkplain PeerPortMessageStream streams} on the peer port, which both opens and accepts them.
 * Confined to the context of the node.
 */
public interface PeerStreamEndpoint {
    /** Receives new streams. */
    interface Acceptor {
        /** Takes a stream; {@code peer} is the identity that the other end claims. */
        void opened(NodeIdentity peer, PeerPortMessageStream stream, boolean isOutgoing);

        /** Reports that {@link #connect} did not reach the member. */
        void connectFailed(NodeIdentity peer);
    }

    /** {@return the port at which this member accepts streams} */
    int port();

    /** Connects to a member. The acceptor later learns the result, exactly once. */
    void connect(NodeIdentity peer, int port);
}
