/* SPDX-License-Identifier: Apache-2.0 */
/** Incoming and outgoing connections that carry frames, independent of membership and of delivery guarantees. */
@NullMarked
package io.gossip.messaging.internal.connection;

import org.jspecify.annotations.NullMarked;
