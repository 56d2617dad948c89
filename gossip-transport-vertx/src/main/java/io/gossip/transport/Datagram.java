/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;

/**
 * A received datagram. The bytes are an array, so {@code equals} does not compare their content.
 *
 * @param bytes the payload, which is not copied; the receiver must not change it
 * @param source the address of the sender
 */
@SuppressWarnings("ArrayRecordComponent")
public record Datagram(byte[] bytes, GossipAddress source) {}
