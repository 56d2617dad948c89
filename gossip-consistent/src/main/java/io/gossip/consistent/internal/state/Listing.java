/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.List;

/** The totals of the state, and the rows that a {@link ListingQuery} asks for. It has no key and no value. */
public record Listing(long locks, long maps, long counters, long bytes, List<Row> rows, boolean hasMore) {

    /**
     * One lock, map or counter.
     *
     * @param holder the member that holds a lock; otherwise empty
     * @param count the waiters of a lock, or the entries of a map
     * @param amount the token of a lock, or the bytes of a map or a counter
     */
    public record Row(String name, String holder, long count, long amount) {}

    public Listing withBytes(long value) {
        return new Listing(locks, maps, counters, value, rows, hasMore);
    }

    /** Omits the names, which must not reach a log. */
    @Override
    public String toString() {
        return "Listing (" + rows.size() + " rows)";
    }
}
