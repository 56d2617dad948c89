/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes the event bus reconnect to a member. Vert.x has no API for that, so this class reads two of its private fields.
 * If that fails, it logs one warning and the old connection stays in use.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class EventBusReconnector {
    private static final Logger LOG = ClusterManagerStatusRecorder.LOG;

    /** The delay before the old connection is closed, because another thread may still be writing to it. */
    private static final long CLOSE_AFTER_MILLIS = 1_000;

    /** At one attempt per second, this is twice the default connect timeout of Vert.x. */
    private static final int MAX_CLOSE_ATTEMPTS = 120;

    private final Vertx vertx;
    private boolean hasWarned;

    public EventBusReconnector(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Makes the next message open a new connection. The old one is closed gracefully, so it delivers what it still can.
     */
    public void reconnect(String nodeId) {
        if (field(vertx.eventBus(), "outboundConnections") instanceof Map<?, ?> connections) {
            Object old = connections.remove(nodeId);
            if (old != null) {
                closeLater(old, 1);
            }
        }
    }

    private void closeLater(Object connection, int attempt) {
        vertx.setTimer(CLOSE_AFTER_MILLIS, timer -> {
            synchronized (connection) { // the connection's own methods use this lock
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
            return EventBusPrivateFieldAccessor.find(owner, name).get(owner);
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.log(
                        Level.WARNING,
                        "Cannot replace stale event bus connections, so the bus recovers slowly from a network partition."
                                + " Use Vert.x 5.0 to 5.2 and, on the module path, add "
                                + EventBusPrivateFieldAccessor.ADD_OPENS
                                + ". Cause: " + inaccessible);
            }
            return null;
        }
    }
}
