/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The workloads of {@code chitchat-bench}, run on real nodes and sockets of this library. They are not part of the
 * program, because they need a counting transport and forged members.
 */
@NullMarked
package io.gossip.benchmarks.sidebyside;

import org.jspecify.annotations.NullMarked;
