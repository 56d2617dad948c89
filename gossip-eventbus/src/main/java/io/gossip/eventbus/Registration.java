/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

/**
 * The registration of a handler, which lasts until it is closed.
 *
 * <p><b>Threads:</b> thread-safe.
 */
@FunctionalInterface
public interface Registration extends AutoCloseable {
    /**
     * Removes the handler. If this is called on the handler's context, the handler is not called again. From another
     * thread, a call that is in progress still finishes. This method is idempotent.
     */
    @Override
    void close();
}
