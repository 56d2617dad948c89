/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last result of a pure function. Pollers repeat their requests, so one entry saves most of the work, and
 * no client can make it grow. An exception is not remembered.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LastResult<K, V> {
    private record Entry<K, V>(K argument, V result) {}

    private final Function<K, V> function;
    private volatile @Nullable Entry<K, V> last;

    public LastResult(Function<K, V> function) {
        this.function = function;
    }

    public V of(K argument) {
        Entry<K, V> entry = last;
        if (entry == null || !entry.argument().equals(argument)) {
            entry = new Entry<>(argument, function.apply(argument));
            last = entry;
        }
        return entry.result();
    }
}
