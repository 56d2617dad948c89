/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

/** An ordered, reliable message stream to another member. It never calls the {@link MapReplicator} from within a method. */
public interface ReplicationConnection {
    /** Sends a message, or drops it if the connection is closed. */
    void send(ReplicationMessage message);

    /** Closes the connection. Idempotent. */
    void close();
}
