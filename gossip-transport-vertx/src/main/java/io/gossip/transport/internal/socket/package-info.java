/* SPDX-License-Identifier: Apache-2.0 */
/** The sockets of the transports, their decorators, and the supervisor that keeps a node's socket open. */
@NullMarked
package io.gossip.transport.internal.socket;

import org.jspecify.annotations.NullMarked;
