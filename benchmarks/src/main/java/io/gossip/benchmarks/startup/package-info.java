/* SPDX-License-Identifier: Apache-2.0 */
/** The application that {@code benchmarks/startup} and {@code testing/system/discovery} start. */
@NullMarked
package io.gossip.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
