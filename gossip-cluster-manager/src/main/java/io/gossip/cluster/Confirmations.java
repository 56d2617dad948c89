/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Waits until the others know what was written. The engine looks at each open wait in each step, so there are few: who knows a version
 * knows all before it, and what is written meanwhile shares the next wait.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class Confirmations {
    /** More than one, so that a write seldom has to sit out the wait of another. */
    private static final int MOST_OPEN = 8;

    private final LongFunction<Future<?>> awaitKnown;
    private final List<Promise<Void>> waiting = new ArrayList<>();
    private long greatestVersion;
    private int open;

    Confirmations(LongFunction<Future<?>> awaitKnown) {
        this.awaitKnown = awaitKnown;
    }

    /** {@return completes when a wait for this version, or a later one, is over} */
    Future<Void> of(long version) {
        Promise<Void> known = Promise.promise();
        waiting.add(known);
        greatestVersion = Math.max(greatestVersion, version);
        beginWait();
        return known.future();
    }

    private void beginWait() {
        if (waiting.isEmpty() || open == MOST_OPEN) {
            return;
        }
        List<Promise<Void>> sharing = List.copyOf(waiting);
        waiting.clear();
        open++;
        awaitKnown.apply(greatestVersion).<Void>mapEmpty().onComplete(outcome -> {
            open--;
            beginWait();
            sharing.forEach(known -> known.handle(outcome));
        });
    }
}
