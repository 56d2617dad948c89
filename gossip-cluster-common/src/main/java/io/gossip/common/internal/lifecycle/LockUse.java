/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.lifecycle;

/** Tells the eventually consistent maps about this member's locks and singletons. Consistent data attaches it to the node. */
public interface LockUse {
    /** {@return whether an operation that begins now may be the work of a present or former holder} Call it on the node's context. */
    boolean mayBeHolder();
}
