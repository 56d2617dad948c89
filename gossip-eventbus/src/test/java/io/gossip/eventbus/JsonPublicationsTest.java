/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JsonPublicationsTest {
    private final InMemoryCluster cluster = new InMemoryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void jsonPublicationsMatchRecordsInOrder() throws Exception {
        List<ClusterPublication> records = new CopyOnWriteArrayList<>();
        List<ClusterPublication> read = new CopyOnWriteArrayList<>();
        var bus = cluster.vertx.eventBus();
        bus.<ClusterPublication>localConsumer("a.members", message -> records.add(message.body()));
        bus.<ClusterPublication>localConsumer("a.keys", message -> records.add(message.body()));
        bus.<JsonObject>localConsumer(
                "a.members.json", message -> read.add(MembersPublication.fromJson(reread(message.body()))));
        bus.<JsonObject>localConsumer(
                "a.keys.json", message -> read.add(KeysPublication.fromJson(reread(message.body()))));

        cluster.deploy(InMemoryCluster.options("a", 7_001).setJsonPublications(true));
        String other = cluster.deploy(InMemoryCluster.options("b", 7_002));
        for (int i = 0; i < 200; i++) {
            Waiting.result(cluster.service(i % 2 == 0 ? "a" : "b").set("k" + i % 7, "v" + i));
        }
        Waiting.result(cluster.vertx.undeploy(other));
        Waiting.result(cluster.service("a").set("last", ""));
        long last = Waiting.result(cluster.service("a").snapshot()).sequence();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Waiting.TIMEOUT_SECONDS);
        while (!haveArrived(read, last) || !haveArrived(records, last)) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.onSpinWait();
        }
        List<ClusterPublication> upToLast = new ArrayList<>(records);
        upToLast.removeIf(publication -> publication.sequence() > last);
        List<ClusterPublication> readUpToLast = new ArrayList<>(read);
        readUpToLast.removeIf(publication -> publication.sequence() > last);
        assertThat(upToLast).hasSizeGreaterThan(100);
        // The consumers run on different event loops, so only the order within each address is defined.
        assertThat(ofType(readUpToLast, KeysPublication.class)).isEqualTo(ofType(upToLast, KeysPublication.class));
        assertThat(ofType(readUpToLast, MembersPublication.class))
                .isEqualTo(ofType(upToLast, MembersPublication.class));
    }

    @Test
    void isDisabledByDefault() {
        List<Object> received = Collections.synchronizedList(new ArrayList<>());
        cluster.vertx.eventBus().localConsumer("a.keys.json", received::add);
        cluster.deploy(InMemoryCluster.options("a", 7_001));
        ClusterView view = cluster.view("a");
        Waiting.result(cluster.service("a").set("k", "v"));
        Views.until(view, picture -> picture.members().get(0).value("k").isPresent());
        assertThat(received).isEmpty();
    }

    // Counts all publications, because the last one can arrive before others on a different event loop.
    private static boolean haveArrived(List<ClusterPublication> publications, long last) {
        return publications.stream()
                        .filter(publication -> publication.sequence() <= last)
                        .count()
                == last;
    }

    private static JsonObject reread(JsonObject json) {
        return new JsonObject(json.encode());
    }

    private static <T> List<T> ofType(List<ClusterPublication> all, Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
