/* SPDX-License-Identifier: Apache-2.0 */
/** Quorum recovery: decides when a member replaces a Raft group that has lost its quorum. */
@NullMarked
package io.gossip.consistent.internal.recovery;

import org.jspecify.annotations.NullMarked;
