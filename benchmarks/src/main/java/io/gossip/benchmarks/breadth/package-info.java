/* SPDX-License-Identifier: Apache-2.0 */
/** The Java processes of {@code benchmarks/breadth}. The script also compiles them against the last release. */
@NullMarked
package io.gossip.benchmarks.breadth;

import org.jspecify.annotations.NullMarked;
