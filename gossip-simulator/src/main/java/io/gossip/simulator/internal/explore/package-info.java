/* SPDX-License-Identifier: Apache-2.0 */
/** Searches for invariant violations with random scenarios, and shrinks the scenarios that it finds. */
@NullMarked
package io.gossip.simulator.internal.explore;

import org.jspecify.annotations.NullMarked;
