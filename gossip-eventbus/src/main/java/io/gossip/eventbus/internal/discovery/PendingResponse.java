/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.vertx.core.Future;

/**
 * The result of a check that has connected to its server, and waits in the server's queue. If the response is late, the server is busy
 * rather than failing.
 *
 * @param verdict the outcome of the check. It must fail by itself after {@link #PATIENCE_MILLIS}
 */
public record PendingResponse(Future<?> verdict) {
    /** A busy server fails when no check has got through its queue for this time. */
    public static final long PATIENCE_MILLIS = 60_000;
}
