/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/**
 * Responds to a failed request with a problem. Resources do not call {@link RoutingContext#fail}, because in a mount, the
 * application's failure handlers would come first and turn every problem into their own error page.
 */
public final class FailureResponder {
    private FailureResponder() {}

    /** Returns a handler for the failure of a future. */
    public static Handler<Throwable> to(RoutingContext context) {
        return failure -> send(context, failure);
    }

    public static void send(RoutingContext context, Throwable failure) {
        EntityTagCondition.withWeakTagHint(context, HttpProblemException.of(failure, 500))
                .respond(context);
    }
}
