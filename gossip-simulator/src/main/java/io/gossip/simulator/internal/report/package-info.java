/* SPDX-License-Identifier: Apache-2.0 */
/** Formats simulation results as text, JSON and HTML. */
@NullMarked
package io.gossip.simulator.internal.report;

import org.jspecify.annotations.NullMarked;
