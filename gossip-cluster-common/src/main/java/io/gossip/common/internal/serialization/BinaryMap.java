/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable access to the values of a map in their {@linkplain MapKeyValueSerializer binary form}. Null means absent.
 * It serves web sessions, whose requests must not pile up, so {@code operation-timeout} does not prolong its operations.
 */
public interface BinaryMap {
    /** {@return the value of a serialized key} */
    Future<byte @Nullable []> getBytes(String key);

    /** Writes a value if the current one is the expected one, and returns the one that it found. It refuses a value that is too large to be exchanged again. */
    Future<byte @Nullable []> compareAndExchange(String key, byte @Nullable [] expected, byte[] value, long ttlMillis);

    /** {@return whether a write has failed for lack of space, and certainly had no effect} */
    boolean isFull(Throwable failure);

    /** Removes a value, and returns it. */
    Future<byte @Nullable []> removeBytes(String key);
}
