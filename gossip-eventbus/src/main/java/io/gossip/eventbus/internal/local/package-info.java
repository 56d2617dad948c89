/* SPDX-License-Identifier: Apache-2.0 */
/** Internal: what the members of one Vert.x hand to their readers by reference, without a message's worth of copying. */
@NullMarked
package io.gossip.eventbus.internal.local;

import org.jspecify.annotations.NullMarked;
