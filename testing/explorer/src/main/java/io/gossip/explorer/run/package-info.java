/* SPDX-License-Identifier: Apache-2.0 */
/** Runs a scenario on a virtual cluster, under a workload, and records its history. */
@NullMarked
package io.gossip.explorer.run;

import org.jspecify.annotations.NullMarked;
