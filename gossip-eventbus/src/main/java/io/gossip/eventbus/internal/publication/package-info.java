/* SPDX-License-Identifier: Apache-2.0 */
/** Turns the node's cluster events into numbered publications on the local event bus. */
@NullMarked
package io.gossip.eventbus.internal.publication;

import org.jspecify.annotations.NullMarked;
