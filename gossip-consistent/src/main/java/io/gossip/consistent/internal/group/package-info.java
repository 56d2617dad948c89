/* SPDX-License-Identifier: Apache-2.0 */
/**
 * How members found a group, keep it in voters, and ask it. The consensus itself is MicroRaft's. Pure: clock, timers, network and
 * random numbers come from outside, so that a whole cluster can be tried in virtual time. For the modules of gossip.
 */
@NullMarked
package io.gossip.consistent.internal.group;

import org.jspecify.annotations.NullMarked;
