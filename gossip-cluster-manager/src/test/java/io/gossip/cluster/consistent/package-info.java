/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Black-box tests of consistent maps, counters and locks in clusters of real JVM processes. {@code testing/system/consistent} runs them.
 *
 * <p>Each member runs in a network namespace of its own and uses only public API. All timestamps come from {@code
 * System.nanoTime()}, which on Linux is the same clock in every process.
 */
@NullMarked
package io.gossip.cluster.consistent;

import org.jspecify.annotations.NullMarked;
