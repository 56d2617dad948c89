/* SPDX-License-Identifier: Apache-2.0 */
/**
 * One member of the Raft group, which combines a client and a server. It bootstraps the group, by agreeing on the initial
 * voters with a majority of the expected members, and decides when to replace a group that has lost its quorum.
 *
 * <p>Like the client and the server, it takes its clock, timers, network and random numbers from outside, so a whole
 * cluster can be tested in virtual time.
 */
@NullMarked
package io.gossip.consistent.internal.member;

import org.jspecify.annotations.NullMarked;
