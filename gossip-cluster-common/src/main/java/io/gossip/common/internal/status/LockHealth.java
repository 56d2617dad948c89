/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Problem;
import java.util.Optional;

/** The source of the problem with locks that have lost their owner. It is attached to a node that has joined the Raft group. */
public interface LockHealth {
    /** {@return the current problem} Thread-safe, and never blocks. */
    Optional<Problem> problem();
}
