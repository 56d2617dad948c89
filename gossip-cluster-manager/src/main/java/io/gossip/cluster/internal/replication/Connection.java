/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.replication;

/** An ordered, reliable message stream to another member. It never calls the {@link Replica} from within a method. */
public interface Connection {
    /** Sends a message, or drops it if the connection is closed. */
    void send(Message message);

    /** Closes the connection. Idempotent. */
    void close();
}
