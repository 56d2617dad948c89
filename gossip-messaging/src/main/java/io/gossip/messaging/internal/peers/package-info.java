/* SPDX-License-Identifier: Apache-2.0 */
/** Who takes messages, at which addresses, and which way leads there. Decides from values alone: opens no connection. For this module alone. */
@NullMarked
package io.gossip.messaging.internal.peers;

import org.jspecify.annotations.NullMarked;
