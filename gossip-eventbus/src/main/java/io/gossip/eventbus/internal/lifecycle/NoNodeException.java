/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.eventbus.internal.vertx.Deployments;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** The failure of a call, with code 503, if the node is not deployed, is starting or has left. It is not a fault. */
public final class NoNodeException extends ReplyException {
    private static final long serialVersionUID = 1L;

    public NoNodeException(String message) {
        super(ReplyFailure.RECIPIENT_FAILURE, 503, message);
    }

    /** {@return the failure of a call that finds no running member} In a close of Vert.x, that close replaces the given reason. */
    public static NoNodeException absent(Vertx vertx, String reason) {
        if (!Deployments.areAllStopping(vertx)) {
            return new NoNodeException(reason);
        }
        return new NoNodeException("the member has stopped, because Vert.x is closing. It waits up to "
                + StopOrder.LIMIT_SECONDS
                + " s for other verticles, but not for its parent: write your last keys earlier"
                + Deployments.missingOption()
                        .map(option -> ". A member that has a parent waits only if Java runs with " + option)
                        .orElse(""));
    }
}
