/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.lifecycle;

import io.vertx.core.Future;

/** Hands over the Raft vote of a member whose process exits, while it stays a client. Consistent data attaches it to the node. */
public interface Draining {
    /** The key of such a member. It is nobody's heir, but unlike a closing member, it still gets all its messages. */
    String KEY = "gossip:draining";

    /** Must be called on the context of the node; {@return completes when the vote has moved, or waiting has become pointless} */
    Future<Void> handOverVote();
}
