/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The interface through which liveness connections, Raft, direct messages and the event bus get TLS from the cluster's
 * shared secret.
 */
@NullMarked
package io.gossip.transport.tls;

import org.jspecify.annotations.NullMarked;
