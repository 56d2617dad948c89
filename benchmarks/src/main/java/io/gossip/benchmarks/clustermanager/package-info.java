/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Comparisons of the cluster manager with Hazelcast's, in processes that are killed, frozen, partitioned and restarted.
 */
@NullMarked
package io.gossip.benchmarks.clustermanager;

import org.jspecify.annotations.NullMarked;
