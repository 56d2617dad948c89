/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.frame.PeerId;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Set;

/**
 * The result of a request to several members. Each member is in exactly one of the two collections.
 *
 * @param received the replies
 * @param missing the members that did not reply in time, or that the request did not reach
 */
public record Replies(Map<PeerId, Buffer> received, Set<PeerId> missing) {
    public Replies {
        received = Map.copyOf(received);
        missing = Set.copyOf(missing);
    }

    /** {@return whether all members replied} */
    public boolean isComplete() {
        return missing.isEmpty();
    }
}
