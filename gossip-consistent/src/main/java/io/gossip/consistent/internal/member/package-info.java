/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Combines bootstrap, client, server and recovery into one group member. Like those packages, it takes its clock,
 * timers, network and random numbers from outside, so a whole cluster can be tested in virtual time.
 */
@NullMarked
package io.gossip.consistent.internal.member;

import org.jspecify.annotations.NullMarked;
