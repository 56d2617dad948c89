/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Digests of protocol version 2: made from the members that we list, and read with them. Nothing is kept of a peer between two
 * datagrams, and nothing here decides whom to believe.
 */
@NullMarked
package io.gossip.core.compact;

import org.jspecify.annotations.NullMarked;
