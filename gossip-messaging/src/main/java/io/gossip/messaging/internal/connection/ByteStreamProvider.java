/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.security.TlsKeyPair;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.net.TrustOptions;

/** Accepts and opens the byte streams on which messages travel. */
public interface ByteStreamProvider {
    /** The key material for mutual TLS: the member's own key and certificate, and the trusted certificates. */
    record Keys(TlsKeyPair own, TrustOptions trusted) {}

    /** Starts accepting connections. Completes with the bound port. */
    Future<Integer> listen(HostPort address, Handler<ByteStream> handler);

    /** Connects to another member. */
    Future<ByteStream> connect(HostPort address);

    /** Uses new key material for future connections. A provider with TLS needs it before {@link #listen}. Fails if it is invalid. */
    Future<?> reloadTls(Keys keys);

    /** Stops accepting connections and releases all resources. */
    Future<?> close();
}
