/* SPDX-License-Identifier: Apache-2.0 */
/** Runs series of simulations that measure failure detection and the cost of large clusters. */
@NullMarked
package io.gossip.simulator.internal.study;

import org.jspecify.annotations.NullMarked;
