/* SPDX-License-Identifier: Apache-2.0 */
/**
 * A cluster manager's reports about itself: its log, the timeouts and degraded states for the health check and the meters,
 * and its control keys, which the other members acknowledge.
 */
@NullMarked
package io.gossip.cluster.internal.status;

import org.jspecify.annotations.NullMarked;
