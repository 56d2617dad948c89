/* SPDX-License-Identifier: Apache-2.0 */
/** Cancellable timers and exponential backoff. */
@NullMarked
package io.gossip.transport.internal.timer;

import org.jspecify.annotations.NullMarked;
