/* SPDX-License-Identifier: Apache-2.0 */
/** Tracks the timeouts and degraded states that the health check and the meters report. */
@NullMarked
package io.gossip.cluster.internal.health;

import org.jspecify.annotations.NullMarked;
