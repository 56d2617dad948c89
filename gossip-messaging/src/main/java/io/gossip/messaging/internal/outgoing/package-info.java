/* SPDX-License-Identifier: Apache-2.0 */
/** The queueing and retransmission of outgoing messages, and the matching of replies to requests. */
@NullMarked
package io.gossip.messaging.internal.outgoing;

import org.jspecify.annotations.NullMarked;
