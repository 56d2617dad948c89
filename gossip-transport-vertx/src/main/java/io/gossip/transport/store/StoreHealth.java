/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.store;

import java.util.Optional;

/**
 * The health of a node's store.
 *
 * @param state the state of the store
 * @param failures the number of failed attempts to store
 * @param lastError a one-line description of the latest failure; empty if there was none
 * @param waitingBytes the approximate memory of the changes and callers that wait for the store, including the batch in
 *     progress
 * @param refusedWrites the number of writes that failed immediately because the backlog was full
 */
public record StoreHealth(
        State state, long failures, Optional<String> lastError, long waitingBytes, long refusedWrites) {
    /** The state of a store. */
    public enum State {
        /** The node has no store, so nothing survives a restart. */
        NONE,
        /** All acknowledged writes are durable. */
        STORING,
        /**
         * The latest attempt failed or has been pending for 10 s. The node retries with the next write, or within a
         * minute.
         */
        FAILING,
        /** The node is closed. */
        CLOSED
    }
}
