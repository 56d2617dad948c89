/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.transport.internal.logging.Loggers;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Has the event bus connect anew to a member. Vert.x offers no way to, so this reads two of its private fields; where that fails,
 * the log says so once, and the old connection stays.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class BusConnections {
    private static final Logger LOG = Loggers.of(GossipClusterManager.class);

    /** Another thread may just be writing to the old connection. */
    private static final long CLOSE_AFTER_MILLIS = 1_000;

    /** Twice the default connect timeout of Vert.x. */
    private static final int MAX_CLOSE_ATTEMPTS = 120;

    private final Vertx vertx;
    private boolean hasWarned;

    BusConnections(Vertx vertx) {
        this.vertx = vertx;
    }

    /** The next message takes a new connection. The old one is closed in good order, and delivers what it still can. */
    void renew(String nodeId) {
        if (field(vertx.eventBus(), "outboundConnections") instanceof Map<?, ?> connections) {
            Object old = connections.remove(nodeId);
            if (old != null) {
                closeLater(old, 1);
            }
        }
    }

    private void closeLater(Object connection, int attempt) {
        vertx.setTimer(CLOSE_AFTER_MILLIS, timer -> {
            synchronized (connection) { // as its own methods are
                if (field(connection, "socket") instanceof NetSocket socket) {
                    socket.close();
                } else if (attempt < MAX_CLOSE_ATTEMPTS) {
                    closeLater(connection, attempt + 1); // it may still be connecting
                }
            }
        });
    }

    private @Nullable Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException | RuntimeException hidden) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.log(
                        Level.WARNING,
                        "cannot renew connections of the event bus, so it is slow to recover from a cut network: "
                                + hidden);
            }
            return null;
        }
    }
}
