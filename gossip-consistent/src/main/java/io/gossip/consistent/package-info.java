/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Linearizable maps and counters, locks with fencing tokens, and cluster singletons, all replicated with Raft. Start
 * with {@link io.gossip.consistent.ConsistentData#join}.
 */
@NullMarked
package io.gossip.consistent;

import org.jspecify.annotations.NullMarked;
