/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Failure detection in the engine: records heartbeat arrivals, probes suspects, and declares members live or dead. The
 * phi accrual detector itself is in {@code io.gossip.core.detection}.
 */
@NullMarked
package io.gossip.core.internal.failuredetection;

import org.jspecify.annotations.NullMarked;
