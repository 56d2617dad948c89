/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.vertx.core.Future;

/**
 * A service that the local member offers through {@link ServiceRegistry#offer(String, io.vertx.core.http.HttpServer)}. It ends with
 * its verticle, so most applications need not keep it. Do not implement this interface, which may gain methods.
 *
 * <p>An operator can take an offer out of use with {@code gossip drain}. Its server keeps running. The drain applies to the name of
 * the service at this member, so it also covers a later offer of that name, until {@code gossip resume} or the end of the process.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public interface Offer {
    /** {@return the name, first shard and address with which the offer was made} For a consumer, the host only identifies its member. */
    ServiceInfo service();

    /**
     * Ends the offer for all instances of its verticle. The server keeps running, and is drained when the verticle ends. A consumer
     * finishes its work and is unregistered, which the result waits for. This method is idempotent.
     *
     * @return completes on the caller's context, 250 ms after the other members have confirmed the withdrawal. It fails with a
     *     {@link java.util.concurrent.TimeoutException} that names those that have not within 5 s. The offer has then ended too
     */
    Future<Void> withdraw();
}
