/* SPDX-License-Identifier: Apache-2.0 */
/** The client side of distributed locks: waiting requests, grants, and the loss of a lock when the lease expires. */
@NullMarked
package io.gossip.consistent.internal.locks;

import org.jspecify.annotations.NullMarked;
