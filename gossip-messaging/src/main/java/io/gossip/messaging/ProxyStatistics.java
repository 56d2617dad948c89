/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

/**
 * The counters of a proxy.
 *
 * @param livePeers the live members of the cluster, including this proxy and other proxies
 * @param forwarded the frames forwarded, counted once for each connection
 * @param dropped the frames dropped because too much was queued for the receiver or they were too large for it
 * @param connectionsCut the connections closed because too much was queued for the receiver
 * @param mostWaitingBytes the peak number of bytes queued for one receiver. It exceeds
 *     {@link MessagingOptions#getMaxUnconfirmedBytes()} only if a single frame is larger than that limit
 */
public record ProxyStatistics(int livePeers, long forwarded, long dropped, long connectionsCut, long mostWaitingBytes) {
    @Override
    public String toString() {
        return "LiveNodes: " + livePeers;
    }
}
