/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The benchmark of clustered web sessions, which {@code benchmarks/sessions/run} starts. The same web application runs on each
 * cluster manager in turn, one process per member.
 */
@NullMarked
package io.gossip.benchmarks.sessions;

import org.jspecify.annotations.NullMarked;
