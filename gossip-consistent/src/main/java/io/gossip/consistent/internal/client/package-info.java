/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The client side of every member: it finds the leader, retries requests in a session, and tracks the session's lease. It
 * also waits for locks, and gives them up when the lease expires.
 */
@NullMarked
package io.gossip.consistent.internal.client;

import org.jspecify.annotations.NullMarked;
