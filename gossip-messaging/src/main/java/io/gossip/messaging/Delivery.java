/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.frame.PeerId;
import java.util.Map;
import java.util.Set;

/**
 * The result of a broadcast. Each intended receiver is in exactly one of the two collections.
 *
 * @param confirmed the receivers that acknowledged the message
 * @param failed the other receivers, each with the cause; the message is no longer retransmitted to them
 */
public record Delivery(Set<PeerId> confirmed, Map<PeerId, DeliveryException> failed) {
    public Delivery {
        confirmed = Set.copyOf(confirmed);
        failed = Map.copyOf(failed);
    }

    /** {@return whether all receivers acknowledged the message} */
    public boolean isComplete() {
        return failed.isEmpty();
    }
}
