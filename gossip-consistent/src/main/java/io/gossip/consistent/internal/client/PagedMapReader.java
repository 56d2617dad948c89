/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.state.StateMachineOperation.Entries;
import io.gossip.consistent.internal.state.StateMachineOperation.NextPage;
import io.gossip.consistent.internal.state.StateMachineOperation.Paging;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads a whole map from the leader, page by page. Not thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome goes to the result
public final class PagedMapReader {
    private static final int MAX_STARTS = 5;

    private final RaftGroupClient client;
    private final Entries firstPage;
    private final CompletableFuture<Map<String, String>> result = new CompletableFuture<>();
    private final Map<String, String> entries = new LinkedHashMap<>();
    private int starts;

    private PagedMapReader(RaftGroupClient client, Entries firstPage) {
        this.client = client;
        this.firstPage = firstPage;
    }

    /** {@return the entries of a map at one point in time} With {@code isKeysOnly}, the values may be empty. */
    public static CompletableFuture<Map<String, String>> read(RaftGroupClient client, String map, boolean isKeysOnly) {
        PagedMapReader reader = new PagedMapReader(client, new Entries(map, isKeysOnly ? Paging.KEYS : Paging.ENTRIES));
        reader.start();
        return reader.result;
    }

    private void start() {
        entries.clear();
        if (starts++ == MAX_STARTS) {
            result.completeExceptionally(new IllegalStateException("Reading the whole map was interrupted " + MAX_STARTS
                    + " times by a change of the Raft leader or a slow connection. Try again"));
        } else {
            await(
                    client.submit(firstPage, RaftGroupClient.TIMEOUT_NANOS).response,
                    page -> add(page.entries(), page.listing()));
        }
    }

    private void add(Map<String, String> page, long listing) {
        entries.putAll(page);
        if (listing == 0) {
            result.complete(entries);
            return;
        }
        // Ahead of the queue, where first pages may be waiting for this listing to end.
        await(client.callUrgently(new NextPage(listing, entries.size())), next -> {
            if (next.isFound()) {
                add(next.entries(), next.listing());
            } else {
                start();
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
