/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.internal.logging.Loggers;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Closes connections beyond a limit as soon as they are made. Where there are too few file descriptors for so many, those are
 * closed that wait for no answer, the one that has done so longest first: nobody is let in any more once there are none left,
 * not even who asks for the health of the node.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ConnectionLimit {
    private static final System.Logger LOGGER = Loggers.of(ConnectionLimit.class);

    private final int affordable;
    private final Map<HttpConnection, Boolean> open = new LinkedHashMap<>(); // whether it waits for no answer
    private int most;
    private boolean told;

    /** A limit, and how many connections there are descriptors for. */
    public ConnectionLimit(int most, int affordable) {
        this.most = most;
        this.affordable = affordable;
    }

    /** Lets in so many from now on; connections beyond a lower limit stay open. */
    public void limit(int newMost) {
        most = newMost;
    }

    public void opened(HttpConnection connection) {
        open.put(connection, true);
        connection.closeHandler(closed -> open.remove(connection));
        if (open.size() > most) {
            tell("as many HTTP connections are open as may be, " + most + ": closing more of them (maxConnections)");
            connection.close();
        } else if (open.size() > affordable) {
            tell("there are file descriptors for " + affordable + " HTTP connections: closing idle ones for new ones"
                    + " (ulimit -n)");
            closeOne();
        }
    }

    /** Lets a request go on, and its connection stay until there is an answer. */
    public void handle(RoutingContext context) {
        HttpConnection connection = context.request().connection();
        open.replace(connection, false);
        context.addEndHandler(ended -> {
            if (open.remove(connection) != null) {
                open.put(connection, true); // behind those that wait longer
            }
        });
        context.next();
    }

    private void closeOne() {
        open.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst()
                .ifPresent(connection -> {
                    open.remove(connection);
                    connection.close();
                });
    }

    // Once: who floods us must not flood the log as well.
    private void tell(String message) {
        if (!told) {
            told = true;
            LOGGER.log(System.Logger.Level.WARNING, message);
        }
    }
}
