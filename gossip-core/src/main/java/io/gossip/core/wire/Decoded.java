/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.wire;

/** The result of decoding a datagram: an {@link Envelope}, or a {@link Malformed} with the reason for its rejection. */
public sealed interface Decoded permits Envelope, Malformed {}
