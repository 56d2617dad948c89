/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.vertx.core.Future;

/**
 * A registration for events, which lasts until it is cancelled.
 *
 * <p><b>Threads:</b> thread-safe.
 */
@FunctionalInterface
public interface Subscription {
    /**
     * Cancels the subscription. Idempotent.
     *
     * @return completes when no further event will be delivered
     */
    Future<Void> cancel();
}
