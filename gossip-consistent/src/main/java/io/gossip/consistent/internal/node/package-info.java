/* SPDX-License-Identifier: Apache-2.0 */
/** Connects a Raft group member to a gossip node, which provides its clock, timers, membership and peer channel. */
@NullMarked
package io.gossip.consistent.internal.node;

import org.jspecify.annotations.NullMarked;
