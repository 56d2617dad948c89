/* SPDX-License-Identifier: Apache-2.0 */
/** Checks invariants against what members send and report, without access to the internals of an engine. */
@NullMarked
package io.gossip.simulator.internal.law;

import org.jspecify.annotations.NullMarked;
