/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the {@code consistent-data-dir} that a real member of each release left when it was killed. Never change the files.
 *
 * <p>That member was the only voter. It wrote {@link #ORDERS} and removed one more entry, counted 41 invoices, stored the token of a
 * lock in a counter, took the backup, and counted 100 more invoices.
 */
@Tag("slow")
class ReleasedDirectoriesTest {
    /** Has each kind of serialized object. The entry {@code expires} has a time to live of 100 years. */
    private static final Map<Object, Object> ORDERS = Map.ofEntries(
            Map.entry("text", "drei ü€"),
            Map.entry(7, 8L),
            Map.entry(9L, 10),
            Map.entry("buffer", Buffer.buffer(new byte[] {0, -1, 2})),
            Map.entry("json", JsonObject.of("items", JsonArray.of("book", 2))),
            Map.entry("serializable", LocalDate.of(2020, 2, 29)),
            Map.entry("expires", "later"));

    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        result(vertx.close());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5.0", "0.9.0", "0.10.0"})
    void resumesFromTheDirectory(String release) throws IOException {
        for (String name : List.of("lock", "member.log", "raft.log")) {
            copy(release, name);
        }

        assertWhole(join(), 141);
        assertThat(directory).isDirectoryNotContaining("glob:**damaged*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5.0", "0.9.0", "0.10.0"})
    void restoresTheBackup(String release) throws IOException {
        ConsistentData data = join();
        result(data.map("orders").put("replaced", "by the backup"));

        result(data.restore(copy(release, "backup.bin")));

        assertWhole(data, 41);
    }

    private Path copy(String release, String name) throws IOException {
        Path file = directory.resolve(name);
        try (InputStream in =
                Objects.requireNonNull(getClass().getResourceAsStream("/released/" + release + "/" + name))) {
            Files.copy(in, file);
        }
        return file;
    }

    private ConsistentData join() {
        GossipNodeOptions options = new GossipNodeOptions()
                .setClusterId("shop")
                .setNodeId("shop-0")
                .setListenAddress("127.0.0.1:0")
                .setExpectedMembers(1)
                .setConsistentDataDir(directory.toString());
        return result(GossipNode.start(vertx, options).compose(ConsistentData::join));
    }

    private static void assertWhole(ConsistentData data, long invoices) {
        assertThat(result(data.map("orders").entries())).isEqualTo(ORDERS);
        assertThat(result(data.counter("invoices").get())).isEqualTo(invoices);
        assertThat(result(data.counter("token").get()))
                .isPositive()
                .isLessThan(result(data.lock("door", Duration.ofMinutes(1))).token());
    }
}
