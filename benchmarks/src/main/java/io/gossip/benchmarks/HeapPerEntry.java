/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Measures the heap per entry of eventually consistent maps, and prints a line for {@code benchmarks/table.awk}. It uses only
 * the public API, so that {@code benchmarks/entry-heap} can run it on a release too.
 */
public final class HeapPerEntry {
    private static final int ENTRIES = 200_000;
    private static final int BATCH = 500;
    private static final int TIMEOUT_SECONDS = 60;

    private HeapPerEntry() {}

    /**
     * Runs one measurement.
     *
     * @param args the row, the side, the format of a key's number, the bytes of a value, and the number of maps
     * @throws TimeoutException if the member does not respond
     */
    public static void main(String[] args) throws TimeoutException {
        String value = "v".repeat(Integer.parseInt(args[3]));
        int maps = Integer.parseInt(args[4]);
        Vertx vertx = await(Vertx.builder()
                .withClusterManager(new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0")))
                .buildClustered());
        try {
            IntFunction<Future<AsyncMap<String, String>>> mapOf =
                    i -> vertx.sharedData().getAsyncMap("m" + i % maps);
            IntFunction<Future<Void>> put = i -> mapOf.apply(i).compose(map -> map.put(args[2].formatted(i), value));
            await(put.apply(ENTRIES)); // loads the classes
            long before = Heap.bytesAfterGc();
            for (int first = 0; first < ENTRIES; first += BATCH) {
                await(Future.all(
                        IntStream.range(first, first + BATCH).mapToObj(put).toList()));
            }
            double bytes = (Heap.bytesAfterGc() - before) / (double) ENTRIES;
            System.out.println(args[0] + "\t" + args[1] + "\tB\t" + bytes);
        } finally {
            await(vertx.close());
        }
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
