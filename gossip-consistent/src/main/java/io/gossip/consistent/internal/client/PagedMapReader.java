/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.NextPage;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads a whole map from the leader, page by page. Each page has a timeout of its own. Not thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome goes to the result
public final class PagedMapReader {
    private static final int MAX_STARTS = 5;

    private final RaftGroupClient client;
    private final Entries firstPage;
    private final CompletableFuture<Map<String, String>> result = new CompletableFuture<>();
    private final Map<String, String> entries = new LinkedHashMap<>();
    private final long startNanos;

    /** The limit of all requests but the first. They cannot tell whether the lease of the first one still lasts. */
    private final WaitLimit laterLimit;

    private int starts;

    private PagedMapReader(RaftGroupClient client, Entries firstPage, WaitLimit limit, long nowNanos) {
        this.startNanos = nowNanos;
        this.laterLimit = limit == WaitLimit.FULL ? limit : WaitLimit.BRIEF;
        this.client = client;
        this.firstPage = firstPage;
    }

    /** {@return the entries of a map at one point in time} With {@code isKeysOnly}, the values may be empty. */
    public static CompletableFuture<Map<String, String>> read(
            RaftGroupClient client, String map, boolean isKeysOnly, WaitLimit limit, long nowNanos) {
        PagedMapReader reader = new PagedMapReader(
                client, new Entries(map, isKeysOnly ? Paging.KEYS : Paging.ENTRIES), limit, nowNanos);
        reader.start(limit);
        return reader.result;
    }

    private void start(WaitLimit limit) {
        entries.clear();
        if (starts >= MAX_STARTS && !(limit == WaitLimit.FULL && client.mayWait(startNanos))) {
            result.completeExceptionally(new IllegalStateException("Reading the whole map was interrupted " + starts
                    + " times by a change of the Raft leader or a slow connection. Try again"));
        } else {
            starts++;
            await(client.call(firstPage, limit), page -> add(page.entries(), page.listing()));
        }
    }

    private void add(Map<String, String> page, long listing) {
        entries.putAll(page);
        if (listing == 0) {
            result.complete(entries);
            return;
        }
        // Ahead of the queue, where first pages may be waiting for this listing to end.
        await(client.callUrgently(new NextPage(listing, entries.size()), laterLimit), next -> {
            if (next.isFound()) {
                add(next.entries(), next.listing());
            } else {
                start(laterLimit);
            }
        });
    }

    private <R> void await(CompletableFuture<R> response, Consumer<R> action) {
        response.thenAccept(action).whenComplete((done, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            }
        });
    }
}
