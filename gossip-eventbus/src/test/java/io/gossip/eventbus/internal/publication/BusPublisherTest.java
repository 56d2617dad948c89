/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.LargeCluster;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.InProcessSnapshotPublisher;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.MessageConsumerOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Publishes the changes of a scripted node, with an executor that the test runs. */
class BusPublisherTest {
    private static final List<NodeIdentity> NONE = List.of();
    private static final NodeIdentity RETURNING = new NodeIdentity("b", 1, GossipAddress.parse("127.0.0.1:2"));

    private final Vertx vertx = Vertx.vertx();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final InProcessSnapshotPublisher snapshots = new InProcessSnapshotPublisher(
            vertx, new GossipAddresses("gossip"), member -> Copy.WHOLE, picture -> picture, update -> {});
    private long sequence;

    @AfterEach
    void closeVertx() {
        result(vertx.close());
    }

    @Test
    void aHeldConsumerGetsAllKeysOfAMemberThatReturnsAfterThePublisherSkippedItsRemoval() {
        List<String> keys = new CopyOnWriteArrayList<>();
        Context context = vertx.getOrCreateContext();
        MessageConsumer<JsonObject> consumer = vertx.eventBus()
                .<JsonObject>consumer(
                        new MessageConsumerOptions().setAddress("keys").setMaxBufferedMessages(1))
                .pause()
                .handler(message ->
                        KeysPublication.fromJson(message.body()).changes().forEach(change -> keys.add(change.key())));
        new BusPublisher(vertx, "members", "keys", change -> change.toJson(), tasks::add, false).follow(snapshots);
        snapshots.reset(LargeCluster.of(0));
        join();
        for (int i = 0; i < 10; i++) {
            writeOwn("filler", "");
            runTasks();
            result(Future.future(buffered -> context.runOnContext(buffered::complete)));
        }

        snapshots.apply(new MembersPublication(++sequence, "c", NONE, NONE, NONE, NONE, List.of(RETURNING), NONE));
        String megabyte = " ".repeat(1 << 20);
        for (int i = 0; i < 40; i++) {
            writeOwn("filler", megabyte);
        }
        runTasks();
        join();
        writeOwn("last", "");
        runTasks();
        consumer.resume();

        Waiting.until(() -> keys.contains("last"), () -> keys);
        assertThat(keys).filteredOn("shard"::equals).hasSize(2);
    }

    private void join() {
        List<NodeIdentity> member = List.of(RETURNING);
        snapshots.apply(new MembersPublication(++sequence, "c", member, member, NONE, NONE, NONE, member));
        write(RETURNING, new KeyChange("shard", "open", 1, KeyChange.Kind.SET));
    }

    private void writeOwn(String key, String value) {
        NodeIdentity self = snapshots.currentUpdate().orElseThrow().picture().self();
        write(self, new KeyChange(key, value, sequence + 1, KeyChange.Kind.SET));
    }

    private void write(NodeIdentity member, KeyChange change) {
        snapshots.apply(new KeysPublication(++sequence, "c", member, false, change.version(), 0, List.of(change)));
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
