/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.eventbus.internal.vertx.HttpClients;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.Environment;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The IP address of one provider. A plain client would keep the address of a host name for five minutes, whatever its record says, so
 * names are resolved here. A request waits for that only if no lookup has ended recently, and the last address stays while the name server fails.
 *
 * <p><b>Threads:</b> thread-safe. A race costs only a further lookup.
 */
final class ProviderAddress {
    /** Most lookups end in the resolver's cache, which follows the lifetime of the record. */
    private static final long REFRESH_NANOS = SECONDS.toNanos(1);

    private static final long STALE_NANOS = SECONDS.toNanos(2);
    private static final long REFRESH_TIMEOUT_MILLIS = 500;

    /** The address as it is offered. Vert.x makes an authority of it, in which IPv6 needs brackets. */
    final SocketAddress offered;

    private final boolean isName;
    private volatile @Nullable SocketAddress resolved;
    private volatile long lookupBegunAt;
    private volatile long lookupEndedAt;

    ProviderAddress(HostPort address) {
        String host = address.host();
        offered = SocketAddress.inetSocketAddress(address.port(), host.contains(":") ? "[" + host + "]" : host);
        isName = address.literal().isEmpty();
    }

    /** Returns the latest address, and renews it in the background. Returns null if the caller has to {@link #lookUp} the name. */
    @Nullable
    SocketAddress latest(Vertx vertx, long now) {
        if (!isName) {
            return offered;
        }
        if (resolved == null || now - lookupEndedAt > STALE_NANOS) {
            return null;
        }
        if (now - lookupBegunAt >= REFRESH_NANOS) {
            lookUp(vertx, REFRESH_TIMEOUT_MILLIS, now);
        }
        return resolved;
    }

    /** Fails only if the name has never been resolved. A late response still counts for later requests. */
    Future<SocketAddress> lookUp(Vertx vertx, long timeoutMillis, long now) {
        lookupBegunAt = now;
        return HttpClients.resolve(vertx, offered.host())
                .andThen((ip, failure) -> {
                    if (failure == null) {
                        resolved = SocketAddress.inetSocketAddress(offered.port(), ip.getHostAddress());
                    }
                })
                .timeout(timeoutMillis, MILLISECONDS)
                .transform(lookup -> {
                    lookupEndedAt = Environment.of(vertx).nanoTime();
                    SocketAddress address = resolved;
                    return address == null ? Future.failedFuture(lookup.cause()) : Future.succeededFuture(address);
                });
    }
}
