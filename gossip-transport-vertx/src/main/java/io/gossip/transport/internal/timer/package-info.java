/* SPDX-License-Identifier: Apache-2.0 */
/** Cancellable timers, exponential backoff and the scheduling of gossip rounds. */
@NullMarked
package io.gossip.transport.internal.timer;

import org.jspecify.annotations.NullMarked;
