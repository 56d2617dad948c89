/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;

/** The operations that a test can perform on a member of either implementation. */
interface InteropMember extends AutoCloseable {
    NodeIdentity identity();

    /** Returns a consistent snapshot of this member's state. */
    ObservedCluster view();

    void set(String key, String value);

    void setWithTtl(String key, String value);

    void delete(String key);

    void deleteAfterTtl(String key);

    @Override
    void close();

    default GossipAddress address() {
        return identity().gossipAddress();
    }

    default String nodeId() {
        return identity().nodeId();
    }
}
