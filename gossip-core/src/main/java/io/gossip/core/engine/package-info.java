/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The gossip engine: a state machine that turns inputs and the current time into effects. It is confined to one thread,
 * opens no socket, reads no clock and starts no thread.
 */
@NullMarked
package io.gossip.core.engine;

import org.jspecify.annotations.NullMarked;
