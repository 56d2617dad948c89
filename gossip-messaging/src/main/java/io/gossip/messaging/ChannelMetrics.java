/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

/**
 * A listener for the number of messages that enter and leave the channels of a node. The sum of all deltas that were
 * reported for a channel is its current depth.
 *
 * <p><b>Threads:</b> called on the node's event loop. An implementation must not block or throw.
 */
@FunctionalInterface
public interface ChannelMetrics {
    /**
     * The channel of outgoing point-to-point messages, including requests and replies. A message stays in it until it
     * is acknowledged or fails.
     */
    String DIRECT = "direct";

    /**
     * The channel of outgoing broadcasts. A broadcast counts once, and stays until it is acknowledged or has failed for
     * every receiver.
     */
    String BROADCAST = "broadcast";

    /** The channel of received messages that wait for the application. */
    String INCOMING = "incoming";

    /** A listener that ignores all reports. */
    ChannelMetrics NONE = (channel, delta) -> {};

    /**
     * Reports that messages entered or left a channel.
     *
     * @param channel {@link #DIRECT}, {@link #BROADCAST} or {@link #INCOMING}
     * @param delta the change in the number of messages; negative if messages left, and never 0
     */
    void report(String channel, long delta);
}
