/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

/** The result of decoding a datagram: an {@link Envelope}, or {@link Undecodable} with its defect. */
public sealed interface Decoded permits Envelope, Undecodable {}
