/* SPDX-License-Identifier: Apache-2.0 */
/** Generates the tables and the chart of the benchmark page from the recorded results, using only the JDK. */
@NullMarked
package io.gossip.benchmarks.report;

import org.jspecify.annotations.NullMarked;
