/* SPDX-License-Identifier: Apache-2.0 */
/** Runs a scenario deterministically, with real engines, virtual time and a faulty network. */
@NullMarked
package io.gossip.simulator.run;

import org.jspecify.annotations.NullMarked;
