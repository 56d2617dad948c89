/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

/** Thrown for a message that a correct member does not send at this point. The connection must be closed. */
final class ReplicationProtocolException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    ReplicationProtocolException(String reason) {
        super(reason);
    }

    static void unless(boolean isValid, String reason) {
        if (!isValid) {
            throw new ReplicationProtocolException(reason);
        }
    }
}
