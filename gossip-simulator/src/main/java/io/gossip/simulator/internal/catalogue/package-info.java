/* SPDX-License-Identifier: Apache-2.0 */
/** The scenarios that are built into the simulator. */
@NullMarked
package io.gossip.simulator.internal.catalogue;

import org.jspecify.annotations.NullMarked;
