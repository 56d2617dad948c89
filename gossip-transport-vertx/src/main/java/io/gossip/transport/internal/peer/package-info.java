/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The peer port: the TCP port that carries liveness connections, the message channel of Raft and the streams of map
 * replication. Every connection starts with a {@link io.gossip.transport.internal.peer.PeerIdentityFrame} that names its
 * purpose.
 */
@NullMarked
package io.gossip.transport.internal.peer;

import org.jspecify.annotations.NullMarked;
