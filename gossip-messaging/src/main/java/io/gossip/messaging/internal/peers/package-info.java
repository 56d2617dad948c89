/* SPDX-License-Identifier: Apache-2.0 */
/** Peer discovery and routing decisions, computed from values without any I/O. */
@NullMarked
package io.gossip.messaging.internal.peers;

import org.jspecify.annotations.NullMarked;
