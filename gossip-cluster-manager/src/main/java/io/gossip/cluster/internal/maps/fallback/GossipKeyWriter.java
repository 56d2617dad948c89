/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import java.util.Optional;

/** This member's gossip keys, as the fallback writes them. */
public interface GossipKeyWriter {
    /**
     * Sets a key, or deletes it for an empty value.
     *
     * @return the version of this member's state afterwards
     * @throws io.gossip.core.engine.RefusedWriteException if the entry is too large or the state is full
     */
    long set(String key, Optional<String> value);
}
