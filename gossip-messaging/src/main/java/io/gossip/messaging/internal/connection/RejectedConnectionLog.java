/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.ByteStream;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/**
 * Warns about incoming connections that were rejected for a reason that an operator must fix. It gets no peers that are
 * not live, or that end their handshake early. Confined to one event loop.
 */
public final class RejectedConnectionLog {
    private static final Logger LOG = VertxAwareLoggerFactory.of(RejectedConnectionLog.class);

    /** The kinds of rejection. Each is logged at most once per minute, so that a frequent one hides no other. */
    enum Kind {
        CONNECTION_LIMIT,
        TLS_HANDSHAKE,
        INVALID_HELLO,
        PEER_IDENTITY
    }

    private final RateLimitedLog log = new RateLimitedLog(LOG, System::nanoTime, TimeUnit.MINUTES.toNanos(1));
    private final String nodeId;

    /** Creates the log of the member with the given node id. */
    public RejectedConnectionLog(String nodeId) {
        this.nodeId = nodeId;
    }

    void warn(Kind kind, ByteStream stream, String reason) {
        warn(
                kind,
                stream instanceof TcpStream tcp
                        ? String.valueOf(tcp.socket().remoteAddress())
                        : "a stream of the custom transport",
                reason);
    }

    void warn(Kind kind, String address, String reason) {
        // The reason may quote the peer's hello or certificate.
        log.log(
                Level.WARNING,
                kind,
                () -> "Member '" + nodeId + "' rejected a messaging connection from " + address + ": "
                        + ErrorTextSanitizer.oneLine(reason));
    }
}
