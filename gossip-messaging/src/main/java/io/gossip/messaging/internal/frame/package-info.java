/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The wire format of a messaging connection: the frames and their encoding, as specified in
 * docs/internals/protocol.md. This package does not depend on sockets, peers or queues.
 */
@NullMarked
package io.gossip.messaging.internal.frame;

import org.jspecify.annotations.NullMarked;
