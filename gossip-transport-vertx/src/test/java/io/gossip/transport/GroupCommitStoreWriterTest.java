/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.gossip.transport.internal.logging.RecordingLogger;
import io.gossip.transport.internal.persistence.CoalescingStateChangeBuffer;
import io.gossip.transport.internal.persistence.GroupCommitStoreWriter;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.NotStoredException;
import io.gossip.transport.store.StoreHealth;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the handling of records while the store hangs. */
class GroupCommitStoreWriterTest {
    private static final long LONG_MILLIS = 3_600_000;
    private static final long MUCH = 1 << 30;
    private static final GroupCommitStoreWriter.Limits NO_TIMEOUTS = limits(LONG_MILLIS, LONG_MILLIS);

    private final Vertx vertx = Vertx.vertx();
    private final NodeEventLoopContext context = NodeEventLoopContext.create(vertx, System::nanoTime);
    private final BlockingStore store = new BlockingStore();
    private final RecordingLogger logger = new RecordingLogger();

    @AfterEach
    void close() {
        store.unblockAppends();
        Waiting.result(vertx.close());
    }

    @Test
    void coalescesRecordsWithTheSameSubject() {
        CoalescingStateChangeBuffer waiting = new CoalescingStateChangeBuffer(MUCH, List::of);
        waiting.add(new MemberRecord.Configured(Map.of("k", "1")));
        for (int i = 0; i < 1_000; i++) {
            waiting.add(set("k", "" + i));
            waiting.add(set("other", "" + i));
            waiting.add(new MemberRecord.KeyGone("k"));
            waiting.add(new MemberRecord.PeersKnown(List.of()));
        }
        waiting.add(new MemberRecord.GenerationUsed(7));

        assertThat(waiting.size()).isEqualTo(5);
        assertThat(waiting.take())
                .containsExactly(
                        set("other", "999"),
                        new MemberRecord.KeyGone("k"),
                        new MemberRecord.PeersKnown(List.of()),
                        new MemberRecord.GenerationUsed(7),
                        new MemberRecord.Configured(Map.of("k", "1")));
        assertThat(waiting.isEmpty()).isTrue();
    }

    @Test
    void completesAllWritesWhenHungStoreResponds() throws IOException {
        store.open();
        GroupCommitStoreWriter writer = new GroupCommitStoreWriter(context, store, logger, NO_TIMEOUTS);
        store.blockAppends();
        List<Future<Void>> all = new ArrayList<>();
        Waiting.result(context.call(() -> {
            for (int i = 0; i < 100; i++) {
                writer.add(set("k", "" + i));
                all.add(writer.durable());
            }
            return Future.succeededFuture();
        }));
        assertThat(all).noneMatch(Future::isComplete);

        store.unblockAppends();
        all.forEach(Waiting::result);

        assertThat(store.memory().keys()).containsExactly(new MemberMemory.Key("k", "99", Optional.empty()));
    }

    @Test
    void reportsUnresponsiveStoreAsFailingUntilItResponds() throws IOException {
        store.open();
        GroupCommitStoreWriter writer = new GroupCommitStoreWriter(context, store, logger, limits(1, LONG_MILLIS));
        store.blockAppends();
        Future<Void> stored = context.call(() -> {
            writer.add(set("k", "v"));
            return writer.durable();
        });
        Waiting.until(vertx, () -> Future.succeededFuture(writer.health().state() == StoreHealth.State.FAILING));
        assertThat(writer.health().lastError()).get().asString().startsWith("the store has not responded for ");

        store.unblockAppends();
        Waiting.result(stored);

        assertThat(writer.health()).isEqualTo(new StoreHealth(StoreHealth.State.STORING, 0, Optional.empty(), 0, 0));
        assertThat(logger.lines)
                .containsExactly(
                        "ERROR the store is not responding; the member keeps running, but a restart would lose new changes. Check the disk",
                        "INFO the store works again, everything is stored");
    }

    @Test
    void closeTimesOutAndReleasesTheStoreWhenItResponds() throws IOException {
        store.open();
        GroupCommitStoreWriter writer = new GroupCommitStoreWriter(context, store, logger, limits(LONG_MILLIS, 1));
        store.blockAppends();
        Waiting.result(context.call(() -> {
            writer.add(set("k", "v"));
            writer.durable();
            writer.add(set("behind", "v"));
            return writer.close();
        }));
        assertThat(store.isOpen()).isTrue();
        assertThat(writer.health().state()).isEqualTo(StoreHealth.State.CLOSED);
        assertThat(logger.lines).singleElement().asString().contains("1 further records");

        store.unblockAppends();
        Waiting.until(vertx, () -> Future.succeededFuture(!store.isOpen()));

        assertThat(store.memory().keys()).extracting(MemberMemory.Key::key).containsExactly("k", "behind");
    }

    @Test
    void countsBatchInProgressAsWaitingBytes() throws IOException {
        store.open();
        store.blockAppends();
        GroupCommitStoreWriter writer = new GroupCommitStoreWriter(context, store, logger, NO_TIMEOUTS);
        Future<Void> stored = context.call(() -> {
            writer.add(set("k", "v".repeat(10_000)));
            return writer.durable();
        });
        Waiting.until(vertx, () -> Future.succeededFuture(store.isAppending));
        assertThat(writer.health().waitingBytes()).isBetween(10_000L, 11_000L);

        store.unblockAppends();
        Waiting.result(stored);

        assertThat(writer.health().waitingBytes()).isZero();
    }

    @Test
    void abandonedStoreStaysClosedWhenItResponds() throws IOException {
        store.open();
        GroupCommitStoreWriter writer = new GroupCommitStoreWriter(context, store, logger, limits(1, LONG_MILLIS));
        store.blockAppends();
        Future<Void> begun = context.call(() -> {
            writer.add(set("k", "v"));
            return writer.begin();
        });
        Waiting.until(vertx, () -> Future.succeededFuture(writer.health().state() == StoreHealth.State.FAILING));
        Future<Void> given = context.call(writer::abandon);
        Waiting.result(context.call(Future::succeededFuture));
        assertThat(writer.health().state()).isEqualTo(StoreHealth.State.CLOSED);

        store.unblockAppends();
        Waiting.result(given);
        Waiting.result(begun);

        assertThat(writer.health().state()).isEqualTo(StoreHealth.State.CLOSED);
        assertThat(logger.lines)
                .containsExactly(
                        "ERROR the store is not responding, and the member cannot start until it does; check the disk");
    }

    @Test
    void boundsKeyChurnAndStoresTheFinalKeys() {
        List<MemberMemory.Key> there = List.of(new MemberMemory.Key("last", "v", Optional.empty()));
        CoalescingStateChangeBuffer waiting = new CoalescingStateChangeBuffer(10_000, () -> there);
        waiting.add(new MemberRecord.GenerationUsed(7));
        long max = 0;
        for (int i = 0; i < 100_000; i++) {
            waiting.add(set("k" + i, "v"));
            waiting.add(new MemberRecord.KeyGone("k" + i));
            max = Math.max(max, waiting.bytes());
        }

        assertThat(max).isBetween(5_000L, 10_000L);
        assertThat(waiting.isOverflowing()).isTrue();
        assertThat(waiting.take())
                .containsExactly(
                        new MemberRecord.GenerationUsed(7),
                        new MemberRecord.KeySet(there.get(0)),
                        new MemberRecord.OnlyKeys(Set.of("last")));
        waiting.add(set("again", "v"));
        assertThat(waiting.take()).as("after the flood").containsExactly(set("again", "v"));
    }

    @Test
    void fullBacklogFailsWritesButStillStoresThem() throws IOException {
        store.open();
        store.blockAppends();
        GroupCommitStoreWriter writer = new GroupCommitStoreWriter(
                context, store, logger, new GroupCommitStoreWriter.Limits(LONG_MILLIS, 1, LONG_MILLIS, 10_000));
        Map<String, String> keys = new LinkedHashMap<>();
        writer.keys(() -> keys.entrySet().stream()
                .map(entry -> new MemberMemory.Key(entry.getKey(), entry.getValue(), Optional.empty()))
                .toList());
        Future<Void> waited = write(writer, keys, "first");
        Waiting.until(vertx, () -> Future.succeededFuture(writer.health().state() == StoreHealth.State.FAILING));
        for (int i = 0; i < 200; i++) {
            write(writer, keys, "k" + i); // writes run in order, so the last one finds the backlog full
        }
        assertThat(Waiting.failure(write(writer, keys, "last")))
                .isInstanceOf(NotStoredException.class)
                .hasMessageStartingWith("the change is in effect, but not stored: the store cannot keep up");
        assertThat(writer.health().waitingBytes()).isBetween(0L, 11_000L);
        assertThat(waited.isComplete()).isFalse();
        assertThat(logger.lines)
                .filteredOn(line -> line.contains("further writes report a failure"))
                .hasSize(1);

        store.unblockAppends();
        Waiting.result(waited);
        Waiting.until(vertx, () -> Future.succeededFuture(store.memory().keys().size() == 202));

        Waiting.result(write(writer, keys, "after"));
        assertThat(writer.health().waitingBytes()).isZero();
        assertThat(writer.health().refusedWrites()).isPositive();
    }

    private Future<Void> write(GroupCommitStoreWriter writer, Map<String, String> keys, String key) {
        return context.call(() -> {
            keys.put(key, "v");
            writer.add(set(key, "v"));
            return writer.durable();
        });
    }

    private static GroupCommitStoreWriter.Limits limits(long batchMillis, long closeMillis) {
        return new GroupCommitStoreWriter.Limits(LONG_MILLIS, batchMillis, closeMillis, MUCH);
    }

    private static MemberRecord set(String key, String value) {
        return new MemberRecord.KeySet(new MemberMemory.Key(key, value, Optional.empty()));
    }
}
