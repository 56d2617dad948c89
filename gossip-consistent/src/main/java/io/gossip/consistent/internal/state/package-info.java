/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The deterministic state machine that Raft replicates, with maps, counters, locks and sessions. It depends on neither
 * Raft nor the network, and takes its time from the log entries.
 */
@NullMarked
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.NullMarked;
