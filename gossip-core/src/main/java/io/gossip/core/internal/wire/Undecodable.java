/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.wire.Malformed;

/**
 * The result of decoding or dissecting a datagram that is not well-formed.
 *
 * @param defect the first defect of the datagram
 */
public record Undecodable(Malformed defect) implements Decoded, Dissection {}
