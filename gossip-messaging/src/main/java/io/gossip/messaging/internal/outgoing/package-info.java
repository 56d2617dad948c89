/* SPDX-License-Identifier: Apache-2.0 */
/** Messages on their way to others, until each of those has confirmed them. For this module alone. */
@NullMarked
package io.gossip.messaging.internal.outgoing;

import org.jspecify.annotations.NullMarked;
