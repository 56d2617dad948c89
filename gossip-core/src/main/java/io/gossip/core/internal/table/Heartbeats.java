/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;

/** The heartbeats of an engine's snapshot, without the cost of copying its keys. The engine's {@link ClusterAccess} implements this. */
public interface Heartbeats {
    /** {@return the heartbeats, which are valid as long as the access is} */
    static Heartbeats of(ClusterAccess access) {
        return (Heartbeats) access;
    }

    /** {@return the unsigned heartbeat of a member; 0 if it is not listed} */
    long heartbeat(NodeIdentity member);
}
