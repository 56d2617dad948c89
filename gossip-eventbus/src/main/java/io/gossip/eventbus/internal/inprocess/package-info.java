/* SPDX-License-Identifier: Apache-2.0 */
/** Finds the members that run in this Vert.x instance, and passes their snapshots to readers by reference. */
@NullMarked
package io.gossip.eventbus.internal.inprocess;

import org.jspecify.annotations.NullMarked;
