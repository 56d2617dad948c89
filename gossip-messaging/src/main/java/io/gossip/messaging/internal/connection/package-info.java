/* SPDX-License-Identifier: Apache-2.0 */
/**
 * TCP connections that carry frames: those that others made to this member, and those it makes itself. Knows nobody's place in
 * the cluster, and no message from another. For this module alone.
 */
@NullMarked
package io.gossip.messaging.internal.connection;

import org.jspecify.annotations.NullMarked;
