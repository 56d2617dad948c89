/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Closes new connections that exceed a limit. If the file descriptors run short before that, it closes the longest idle
 * connection instead, because without descriptors even health checks could not connect.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class HttpConnectionLimiter {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(HttpConnectionLimiter.class);

    private final int descriptorLimit;
    private final Map<HttpConnection, Boolean> open = new LinkedHashMap<>(); // true while the connection is idle
    private final Set<String> warnings = new HashSet<>();
    private int max;

    /** Creates a limit from the configured maximum and the number of connections that the file descriptors allow. */
    public HttpConnectionLimiter(int max, int descriptorLimit) {
        this.max = max;
        this.descriptorLimit = descriptorLimit;
    }

    /** Sets the maximum number of connections. Lowering it does not close existing ones. */
    public void limit(int newMax) {
        max = newMax;
    }

    public void opened(HttpConnection connection) {
        open.put(connection, true);
        connection.closeHandler(closed -> open.remove(connection));
        if (open.size() > max) {
            warnOnce("The limit of " + max + " HTTP connections is reached, so new connections are closed;"
                    + " raise max-connections (maxConnections) to allow more");
            connection.close();
        } else if (open.size() > descriptorLimit) {
            warnOnce("The file descriptor limit allows only " + descriptorLimit
                    + " HTTP connections, so idle ones are closed; raise it with ulimit -n and restart the process");
            closeLongestIdle();
        }
    }

    /** Marks the connection as busy until the response ends, and calls the next handler. */
    public void handle(RoutingContext context) {
        HttpConnection connection = context.request().connection();
        open.replace(connection, false);
        context.addEndHandler(ended -> {
            if (open.remove(connection) != null) {
                open.put(connection, true); // moves it behind connections that have been idle longer
            }
        });
        context.next();
    }

    private void closeLongestIdle() {
        open.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst()
                .ifPresent(connection -> {
                    open.remove(connection);
                    connection.close();
                });
    }

    // Logs each warning only once, so that a connection flood cannot flood the log.
    private void warnOnce(String message) {
        if (warnings.add(message)) {
            LOGGER.log(System.Logger.Level.WARNING, message);
        }
    }
}
