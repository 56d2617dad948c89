/* SPDX-License-Identifier: Apache-2.0 */
/** Timers that tests fire by hand. */
@NullMarked
package io.gossip.transport.internal.timer;

import org.jspecify.annotations.NullMarked;
