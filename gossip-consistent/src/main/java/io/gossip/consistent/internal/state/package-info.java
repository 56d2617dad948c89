/* SPDX-License-Identifier: Apache-2.0 */
/**
 * What the members of a group agree on: maps, counters, locks and sessions. Pure: the same entries of the log give the same
 * state everywhere. It knows nothing of Raft, of messages or of time but what the entries say. For the modules of gossip.
 */
@NullMarked
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.NullMarked;
