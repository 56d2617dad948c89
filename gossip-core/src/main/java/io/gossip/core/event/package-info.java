/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Cluster events and immutable snapshots for the application. Events are reported once and in order. Applying the later
 * events to a snapshot yields the next snapshot, except for heartbeats.
 */
@NullMarked
package io.gossip.core.event;

import org.jspecify.annotations.NullMarked;
