/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;

/** The means by which a member accepts and opens connections for messages. */
public interface Sockets {
    /** The keys for mutual TLS: the member's own, and those that it trusts. */
    record Keys(KeyCertOptions own, TrustOptions trusted) {}

    /** Accepts connections from now on. Completes with the port. */
    Future<Integer> listen(HostPort address, Handler<ByteStream> handler);

    /** Connects to another member. */
    Future<ByteStream> connect(HostPort address);

    /** Uses other keys for new connections, if they fit together. */
    Future<?> renew(Keys keys);

    /** Stops accepting connections and releases all resources. */
    Future<?> close();
}
