/* SPDX-License-Identifier: Apache-2.0 */
/** Raft membership changes: the leader chooses voters, spreads them over zones, and replaces those that are lost. */
@NullMarked
package io.gossip.consistent.internal.voters;

import org.jspecify.annotations.NullMarked;
