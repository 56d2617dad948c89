/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** The failure of a call, with code 503, if the node is not deployed, is starting or has left. It is not a fault. */
public final class NoNodeException extends ReplyException {
    private static final long serialVersionUID = 1L;

    public NoNodeException(String message) {
        super(ReplyFailure.RECIPIENT_FAILURE, 503, message);
    }
}
