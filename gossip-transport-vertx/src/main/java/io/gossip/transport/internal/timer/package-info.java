/* SPDX-License-Identifier: Apache-2.0 */
/** Cancellable timers, exponential backoff, and the schedule of gossip rounds. */
@NullMarked
package io.gossip.transport.internal.timer;

import org.jspecify.annotations.NullMarked;
