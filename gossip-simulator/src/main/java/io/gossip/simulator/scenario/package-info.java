/* SPDX-License-Identifier: Apache-2.0 */
/** Describes simulation runs as immutable scenarios, with a builder, a text form and a built-in catalogue. */
@NullMarked
package io.gossip.simulator.scenario;

import org.jspecify.annotations.NullMarked;
