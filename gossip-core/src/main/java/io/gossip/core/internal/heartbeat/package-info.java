/* SPDX-License-Identifier: Apache-2.0 */
/** Plausibility checks for unauthenticated heartbeats: which ones to accept, and which ones to relay. */
@NullMarked
package io.gossip.core.internal.heartbeat;

import org.jspecify.annotations.NullMarked;
