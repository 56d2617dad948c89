/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.transport.Transport;
import io.gossip.transport.internal.socket.ForwardingTransport;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;

/** The transport of a cluster manager's node. It brings along the hints that affect which address the node selects. */
public final class ClusterManagerTransport extends ForwardingTransport {
    private final ClusterManagerAddressHints hints;

    public ClusterManagerTransport(Transport delegate, ClusterManagerAddressHints hints) {
        super(delegate);
        this.hints = hints;
    }

    /** {@return the hints for a node that starts with this transport} */
    static ClusterManagerAddressHints hintsOf(Transport transport) {
        return transport instanceof ClusterManagerTransport own ? own.hints : ClusterManagerAddressHints.NONE;
    }
}
