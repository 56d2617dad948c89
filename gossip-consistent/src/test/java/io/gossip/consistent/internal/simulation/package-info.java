/* SPDX-License-Identifier: Apache-2.0 */
/** Runs whole Raft groups in virtual time, with fault injection and invariant checkers. */
@NullMarked
package io.gossip.consistent.internal.simulation;

import org.jspecify.annotations.NullMarked;
