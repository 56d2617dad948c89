/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands for all that the index of providers reads from a member. The member's snapshots share it until something of that changes.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class OfferStamp {
    // Computed lazily. Two threads may race, and compute the same result.
    private volatile @Nullable List<String> names;

    /** {@return the names of the member's services, which are read only once} */
    public List<String> names(Supplier<List<String>> read) {
        List<String> known = names;
        if (known == null) {
            known = read.get();
            names = known;
        }
        return known;
    }
}
