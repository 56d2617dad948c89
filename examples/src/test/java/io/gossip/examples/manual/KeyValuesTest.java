/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.WriteCondition;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocks of {@code guides/key-values.md}. */
@Tag("slow")
class KeyValuesTest {
    @ParameterizedTest
    @EnumSource
    void membersWriteReadAndWatchKeys(Setup setup) {
        ManualCluster.of(setup, "watcher", "storage-1")
                .deploy(2, app -> app.name().equals("watcher") ? watch(app.vertx()) : Future.succeededFuture())
                .check(cluster -> {
                    assertWatches(cluster);
                    App owner = cluster.app("storage-1");
                    assertThat(owner.run(vertx -> confirm(service(vertx)))).containsExactly("not confirmed by []");
                    assertThat(cluster.app("watcher").run(KeyValuesTest::writeAndRead))
                            .containsSubsequence("blue", "1 shards");
                    Optional<String> color = cluster.app("watcher")
                            .call(vertx -> ClusterView.follow(vertx).map(KeyValuesTest::color));
                    assertThat(color).contains("blue");
                    owner.run(vertx -> count(service(vertx)));
                    assertThat(owner.call(vertx -> service(vertx).get("counter"))
                                    .value())
                            .isEqualTo("1");
                });
    }

    private static void assertWatches(ManualCluster cluster) {
        App owner = cluster.app("storage-1");
        assertThat(cluster.app("watcher").printed())
                .as("no key of an earlier generation")
                .endsWith("{storage-1={}, watcher={}}");
        owner.call(vertx -> service(vertx).set("shard:1", "open"));
        owner.call(vertx -> service(vertx).set("shard:2", "full"));
        cluster.restart("watcher");
        assertThat(cluster.app("watcher").printed()).endsWith("{storage-1={shard:1=open, shard:2=full}, watcher={}}");
        owner.run(vertx -> service(vertx).delete("shard:2"));
        owner.run(vertx -> service(vertx).set("other", "key"));
        assertThat(cluster.app("watcher").printed())
                .endsWith(
                        "{storage-1={shard:1=open, shard:2=full}, watcher={}}",
                        "{storage-1={shard:1=open}, watcher={}}",
                        "{storage-1={shard:1=open}, watcher={}}");
    }

    private static GossipService service(Vertx vertx) {
        return GossipService.create(vertx);
    }

    private static void writeAndRead(Vertx vertx) {
        GossipService service = GossipService.create(vertx);
        service.set("color", "blue").onFailure(Throwable::printStackTrace);
        service.get("storage-1", "color")
                .onComplete(entry -> System.out.println(entry.value()), Throwable::printStackTrace);
        service.keys("storage-1", "shard:")
                .onComplete(all -> System.out.println(all.size() + " shards"), Throwable::printStackTrace);
    }

    private static Optional<String> color(ClusterView view) {
        Optional<String> color = view.current().member("storage-1").flatMap(member -> member.value("color"));
        return color;
    }

    private static Future<?> watch(Vertx vertx) {
        Map<String, Map<String, String>> shards = new TreeMap<>();
        return ClusterView.follow(vertx)
                .onSuccess(view -> view.onReady("shard:", change -> {
                    change.removed()
                            .forEach(member -> shards.remove(member.identity().nodeId()));
                    change.added()
                            .forEach(member -> shards.put(member.identity().nodeId(), member.values("shard:")));
                    change.updated()
                            .forEach(member -> shards.put(member.identity().nodeId(), member.values("shard:")));
                    System.out.println(shards);
                }));
    }

    private static void confirm(GossipService service) {
        service.set("color", "blue")
                .compose(written -> service.awaitKnown(written.version(), Duration.ofSeconds(5)))
                .onComplete(
                        unconfirmed -> System.out.println("not confirmed by " + unconfirmed),
                        Throwable::printStackTrace);
    }

    private static void count(GossipService service) {
        service.onlyIf(WriteCondition.absent())
                .set("counter", "0")
                .compose(created -> service.get("counter"))
                .compose(read -> service.onlyIf(WriteCondition.version(read.version()))
                        .set("counter", Long.toString(Long.parseLong(read.value()) + 1)))
                .onFailure(Throwable::printStackTrace);
    }
}
