/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The content and timing of a member's messages, and the limits on the answers that it keeps.
 *
 * <ul>
 * <li>Outgoing messages hold full or partial digests and deltas, within the datagram size that reaches each peer.
 * <li>Version negotiation chooses V0, V1 or V2 for each peer. The compact digests of V2 are built from the member list and
 * resolved against it. They keep nothing about a peer between two datagrams, and do not decide whom to trust.
 * <li>Eager push sends updates before the next round, and receipts confirm that other members have a local write.
 * <li>Catch-up transfers a large state with back-to-back requests, and retries them after packet loss.
 * <li>The state limit evicts dead members, reserves capacity for control keys, and reads ahead of rejected data.
 * </ul>
 */
@NullMarked
package io.gossip.core.internal.dissemination;

import org.jspecify.annotations.NullMarked;
