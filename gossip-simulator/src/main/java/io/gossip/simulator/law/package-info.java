/* SPDX-License-Identifier: Apache-2.0 */
/** The violations and waivers of invariants that a run reports. */
@NullMarked
package io.gossip.simulator.law;

import org.jspecify.annotations.NullMarked;
