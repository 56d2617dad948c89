/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.state.RaftStateMachine;
import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.NextPage;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import io.gossip.consistent.internal.state.StateMachineResponse.FirstPage;
import io.gossip.consistent.internal.state.StateMachineResponse.LaterPage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Splits the listing of a large map into pages, on the leader. Not thread-safe.
 *
 * <p>A listing keeps references to the keys and values of one point in time, so all its pages together are one
 * linearizable read. It is dropped with its last page, or when its reader stops requesting pages. A reader whose
 * listing was dropped starts again.
 */
final class MapListingPaginator {
    static final int PAGE_BYTES = 256 * 1024;
    private static final int BYTES_PER_ENTRY = 32;

    /** Each listing keeps overwritten values on the heap. */
    private static final int MAX_OPEN = 8;

    /** With {@code operation-timeout}, a slow reader keeps its listing for that time, unless others need the room. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final class Listing {
        final List<String> keys = new ArrayList<>();
        final List<String> values = new ArrayList<>();
        long bytes;
        long usedNanos;
    }

    private final RaftStateMachine state;
    private final RaftMemberEnvironment environment;
    private final Map<Long, Listing> open = new HashMap<>();

    MapListingPaginator(RaftStateMachine state, RaftMemberEnvironment environment) {
        this.state = state;
        this.environment = environment;
    }

    /** {@return the first page, or null if too many listings are open} */
    @Nullable
    FirstPage first(Entries command) {
        boolean isFull = open.size() >= MAX_OPEN;
        if (isFull && state.size(command.map()) > PAGE_BYTES / BYTES_PER_ENTRY) {
            return null;
        }
        Listing listing = new Listing();
        state.forEachEntry(command.map(), (key, value) -> {
            String listed = command.paging() == Paging.KEYS ? "" : value;
            listing.keys.add(key);
            listing.values.add(listed);
            listing.bytes += bytes(key, listed);
        });
        if (isFull && listing.bytes > PAGE_BYTES) {
            return null;
        }
        LaterPage page = page(1 + environment.random().nextLong(Long.MAX_VALUE), listing, 0);
        return new FirstPage(page.entries(), page.listing());
    }

    /** {@return a later page, or {@link LaterPage#DROPPED}} */
    LaterPage next(NextPage command) {
        Listing listing = open.get(command.listing());
        long offset = command.offset();
        return listing == null || offset < 0 || offset > listing.keys.size()
                ? LaterPage.DROPPED
                : page(command.listing(), listing, (int) offset);
    }

    private LaterPage page(long id, Listing listing, int offset) {
        Map<String, String> entries = new LinkedHashMap<>();
        int end = offset;
        for (long bytes = 0; end < listing.keys.size() && bytes < PAGE_BYTES; end++) {
            entries.put(listing.keys.get(end), listing.values.get(end));
            bytes += bytes(listing.keys.get(end), listing.values.get(end));
        }
        boolean isLast = end == listing.keys.size();
        if (isLast) {
            open.remove(id);
        } else {
            listing.usedNanos = environment.nanoTime();
            open.put(id, listing);
        }
        return new LaterPage(true, entries, isLast ? 0 : id);
    }

    private static long bytes(String key, String value) {
        return (long) BYTES_PER_ENTRY + key.length() + value.length();
    }

    void dropIdle() {
        long patienceMillis = open.size() < MAX_OPEN ? environment.operationTimeoutMillis() : 0;
        long limitNanos = Math.max(IDLE_NANOS, TimeUnit.MILLISECONDS.toNanos(patienceMillis));
        open.values().removeIf(listing -> environment.nanoTime() - listing.usedNanos > limitNanos);
    }
}
