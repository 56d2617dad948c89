/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import java.util.Map;
import java.util.Optional;

/**
 * The state of a node's socket, and the counts of its failures.
 *
 * @param state the state of the socket
 * @param reopens the number of times that a broken socket was replaced
 * @param sendFailures the number of datagrams that could not be sent
 * @param engineFailures the number of exceptions in the engine, each of which is a bug
 * @param lastError a one-line description of the socket's latest failure; empty if there was none
 * @param refused the number of datagrams that the encryption layer dropped, by reason: {@code PLAIN},
 *     {@code UNKNOWN_SECRET}, {@code NOT_OPENED} or {@code REPLAYED}; empty for a node without a secret
 */
public record TransportHealth(
        State state,
        long reopens,
        long sendFailures,
        long engineFailures,
        Optional<String> lastError,
        Map<String, Long> refused) {
    public TransportHealth {
        refused = Map.copyOf(refused);
    }

    /** The state of a socket. */
    public enum State {
        /** The socket sends and receives. */
        OPEN,
        /** The socket has broken, and the node keeps trying to open a new one. */
        REOPENING,
        /** The node is closed. */
        CLOSED
    }
}
