/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.frame;

import io.gossip.core.identity.NodeIdentity;

/**
 * The id of a member in messages: its identity without the gossip address, plus its messaging session. A restarted
 * member has the same node id but a new generation, and never receives messages that were sent to its predecessor.
 *
 * @param nodeId the name of the member
 * @param generation an unsigned 64-bit number that increases with each restart
 * @param run the random id of the messaging session, which lasts from start or join to close; 0 for a proxy
 */
public record PeerId(String nodeId, long generation, long run) {
    /**
     * Creates the id of one messaging session of a member.
     *
     * @return the node id and generation of the identity, with the given run
     */
    public static PeerId of(NodeIdentity identity, long run) {
        return new PeerId(identity.nodeId(), identity.generation(), run);
    }

    @Override
    public String toString() {
        return nodeId + "@" + Long.toUnsignedString(generation);
    }
}
