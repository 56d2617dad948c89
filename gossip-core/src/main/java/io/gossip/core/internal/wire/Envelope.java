/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.message.Message;
import io.gossip.core.wire.ProtocolVersion;

/**
 * A message together with its protocol version, which is the content of one datagram.
 *
 * @param version the protocol version in the header
 * @param message the message
 */
public record Envelope(ProtocolVersion version, Message message) implements Decoded {}
