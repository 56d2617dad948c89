/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

/** The policy for a new message when the queue of unacknowledged messages for its receiver is full. */
public enum FullQueuePolicy {
    /** The new message fails for that peer with {@link DeliveryException.Reason#QUEUE_FULL}. */
    FAIL_FAST,
    /** The oldest message for that peer fails with {@link DeliveryException.Reason#DROPPED}. */
    DROP_OLDEST
}
