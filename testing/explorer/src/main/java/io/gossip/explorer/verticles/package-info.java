/* SPDX-License-Identifier: Apache-2.0 */
/** The workload of the scenarios with verticles. {@link io.gossip.explorer.verticles.Workload} has the design note. */
@NullMarked
package io.gossip.explorer.verticles;

import org.jspecify.annotations.NullMarked;
