/* SPDX-License-Identifier: Apache-2.0 */
/** Ordered, deduplicated delivery of received messages to the application. */
@NullMarked
package io.gossip.messaging.internal.incoming;

import org.jspecify.annotations.NullMarked;
