/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The liveness of members: records heartbeat arrivals, probes suspects, and declares members live or dead. The
 * phi accrual detector itself is in {@code io.gossip.core.detection}.
 */
@NullMarked
package io.gossip.core.internal.memberliveness;

import org.jspecify.annotations.NullMarked;
