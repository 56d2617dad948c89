/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;

/**
 * Recognizes the web sessions that a member cannot deserialize, and warns once for each cause.
 *
 * <p>Such a session counts as absent, because vertx-web would otherwise fail every request with its cookie, even a login.
 * It stays in the map for the members that can read it. Its class identifies it, since a session store may use any map.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class UnreadableSessions {
    /** The map of vertx-web's clustered session store. */
    public static final String SESSION_MAP = "vertx-web.sessions";

    private static final NodeLocal<UnreadableSessions> OF_NODE = new NodeLocal<>(UnreadableSessions::new);

    private static final Logger LOG = VertxAwareLoggerFactory.of(UnreadableSessions.class);
    static final String SESSION_CLASS = "io.vertx.ext.web.sstore.impl.SharedDataSessionImpl";

    /** Class names come from the network. Further causes are not logged. */
    private static final int MAX_CAUSES = 256;

    private final Set<Integer> loggedCauseHashes = new HashSet<>();

    UnreadableSessions() {}

    /** {@return the instance that all maps of a member share} */
    public static UnreadableSessions of(GossipNode node) {
        return NodeInternals.of(node).local(OF_NODE);
    }

    /** {@return whether a well-formed value in the binary form is a web session} */
    static boolean isSession(byte[] encoded) {
        return MapKeyValueSerializer.isClusterSerializable(encoded, SESSION_CLASS);
    }

    /** Takes the failure of a decoder, which contains no application data. */
    void report(String map, IllegalStateException failure) {
        if (isNew(String.valueOf(failure.getMessage()))) {
            LOG.log(
                    Level.WARNING,
                    "Cannot read a web session in the shared map '" + map + "': " + failure.getMessage()
                            + ". This member treats such sessions as absent, so their users get new ones."
                            + " To keep them, make that class readable on this member. This cause is logged only once",
                    failure.getCause());
        }
    }

    private synchronized boolean isNew(String cause) {
        return loggedCauseHashes.size() < MAX_CAUSES && loggedCauseHashes.add(cause.hashCode());
    }
}
