/* SPDX-License-Identifier: Apache-2.0 */
/** Outgoing messages: full and partial digests, deltas, and the datagram size that reaches each peer. */
@NullMarked
package io.gossip.core.internal.sending;

import org.jspecify.annotations.NullMarked;
