/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.testkit.Waiting;
import io.gossip.transport.HostPort;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.persistence.MemoryImage;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import io.vertx.core.eventbus.ReplyException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VerticlePersistenceTest {
    private final InMemoryCluster cluster = new InMemoryCluster();
    private final InMemoryStore store = new InMemoryStore();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void restoresKeysAndServiceUnlessTheirConfigurationChanged() {
        String first = deploy(options("searcher"));
        GossipService service = cluster.service("a");
        Waiting.result(service.set("color", "red"));
        Waiting.result(service.setService(new ServiceInfo("load_balancer", false, 0, "127.0.0.1:1")));
        long generation = Waiting.result(service.snapshot()).self().generation();
        Waiting.result(cluster.vertx.undeploy(first));

        String second = deploy(options("searcher"));
        ClusterPicture again = Waiting.result(service.snapshot());
        assertThat(again.self().generation()).isGreaterThan(generation);
        MemberPicture self = again.member(again.self()).orElseThrow();
        assertThat(self.entry("color").orElseThrow().value()).isEqualTo("red");
        assertThat(self.service().orElseThrow().type()).isEqualTo("load_balancer");
        Waiting.result(cluster.vertx.undeploy(second));

        deploy(options("storage"));
        ClusterPicture changed = Waiting.result(service.snapshot());
        assertThat(changed.member(changed.self())
                        .orElseThrow()
                        .service()
                        .orElseThrow()
                        .type())
                .isEqualTo("storage");
    }

    @Test
    void aConfiguredServiceThatEndedWithAnOfferReturnsAfterARestart() {
        GossipOptions options = options("searcher").setService(new ServiceOffer("searcher", 0, "127.0.0.1:80"));
        String first = deploy(options);
        GossipService service = cluster.service("a");
        Waiting.result(
                ServiceRegistry.create(cluster.vertx, "a").offer("searcher", 80).compose(Offer::withdraw));
        assertThat(self(service).service()).isEmpty();
        Waiting.result(cluster.vertx.undeploy(first));

        deploy(options);
        assertThat(self(service).service()).isPresent();
        assertThat(self(service).entries(OfferKey.PREFIX)).isEmpty();
    }

    @Test
    void persistsLiveReconfiguration() {
        GossipVerticle verticle = new GossipVerticle(options("searcher"), cluster.network.transport());
        String first = Waiting.result(cluster.vertx.deployVerticle(verticle.memberStore(store)));
        GossipService service = cluster.service("a");
        GossipOptions changed = options("searcher").setInitialKeyValues(Map.of("color", "green"));
        Waiting.result(verticle.reconfigure(changed.setService(null)));
        Waiting.result(service.set("color", "red"));
        Waiting.result(cluster.vertx.undeploy(first));

        String second = deploy(new GossipOptions(changed));
        MemberPicture self = self(service);
        assertThat(self.entry("color").orElseThrow().value()).isEqualTo("red");
        assertThat(self.service()).isEmpty();
        Waiting.result(cluster.vertx.undeploy(second));

        deploy(options("searcher"));
        assertThat(self(service).entry("color").orElseThrow().value()).isEqualTo("blue");
        assertThat(self(service).service().orElseThrow().type()).isEqualTo("searcher");
    }

    @Test
    void serviceMovesToNewAddressAfterCrash() {
        for (boolean configured : new boolean[] {true, false}) {
            GossipOptions options =
                    configured ? options("searcher") : options("searcher").setService(null);
            GossipService service = cluster.service("a");
            String first = deploy(options);
            Waiting.result(service.serveHttp(http(8_001)));
            Waiting.result(service.setService("storage", 3, null)); // a runtime change, which is persisted
            assertThat(self(service).service().orElseThrow().host()).isEqualTo("127.0.0.1:8001");
            InMemoryStore killed = store.copy();
            Waiting.result(cluster.vertx.undeploy(first));

            String second = Waiting.result(cluster.vertx.deployVerticle(
                    new GossipVerticle(options, cluster.network.transport()).memberStore(killed)));
            assertThat(self(service).service().orElseThrow().host()).isEqualTo("127.0.0.1:7001");
            Waiting.result(service.serveHttp(http(8_002)));
            assertThat(self(service).service()).contains(new ServiceInfo("storage", true, 3, "127.0.0.1:8002"));
            Waiting.result(cluster.vertx.undeploy(second));
        }
    }

    @Test
    void explicitHostSurvivesCrash() {
        String first = deploy(options("searcher"));
        GossipService service = cluster.service("a");
        Waiting.result(service.serveHttp(http(8_001)));
        Waiting.result(service.setService("storage", 3, "127.0.0.1:9042"));
        InMemoryStore killed = store.copy();
        Waiting.result(cluster.vertx.undeploy(first));

        Waiting.result(cluster.vertx.deployVerticle(
                new GossipVerticle(options("searcher"), cluster.network.transport()).memberStore(killed)));
        Waiting.result(service.serveHttp(http(8_002)));

        assertThat(self(service).service().orElseThrow().host()).isEqualTo("127.0.0.1:9042");
    }

    private static HttpAddress http(int port) {
        return new HttpAddress(new HostPort("127.0.0.1", port), false);
    }

    private static MemberPicture self(GossipService service) {
        ClusterPicture picture = Waiting.result(service.snapshot());
        return picture.member(picture.self()).orElseThrow();
    }

    @Test
    void writeFailsWith503IfNotPersisted() {
        deploy(options("searcher"));
        store.broken = true;

        Throwable failure = Waiting.failure(cluster.service("a").set("color", "red"));

        assertThat(failure)
                .isInstanceOf(ReplyException.class)
                .hasMessageContaining("the change is in effect, but not stored: disk full");
        assertThat(((ReplyException) failure).failureCode()).isEqualTo(503);
    }

    @Test
    void reconfigurationAppliesEvenIfNotPersisted() {
        GossipVerticle verticle =
                new GossipVerticle(options("searcher"), cluster.network.transport()).memberStore(store);
        Waiting.result(cluster.vertx.deployVerticle(verticle));
        GossipOptions wanted = verticle.options().setInitialKeyValues(Map.of("color", "green"));
        wanted.getNode().setFanout(7);
        store.broken = true;

        assertThat(Waiting.result(verticle.reconfigure(wanted)).applied())
                .containsExactly("initialKeyValues", "node.fanout");

        assertThat(verticle.options().getInitialKeyValues()).containsEntry("color", "green");
        ClusterPicture picture = Waiting.result(cluster.service("a").snapshot());
        assertThat(picture.member(picture.self())
                        .orElseThrow()
                        .entry("color")
                        .orElseThrow()
                        .value())
                .isEqualTo("green");
        assertThat(Waiting.result(verticle.reconfigure(wanted))).isEqualTo(Reconfiguration.NOTHING);
    }

    private String deploy(GossipOptions options) {
        return Waiting.result(cluster.vertx.deployVerticle(
                new GossipVerticle(options, cluster.network.transport()).memberStore(store)));
    }

    private static GossipOptions options(String service) {
        return InMemoryCluster.options("a", 7_001)
                .setInitialKeyValues(Map.of("color", "blue"))
                .setService(new ServiceOffer(service, 0, null));
    }

    private static final class InMemoryStore implements MemberStore {
        private final MemoryImage image = new MemoryImage();
        private volatile boolean broken;

        /** Returns the contents that would survive if the process were killed now. */
        synchronized InMemoryStore copy() {
            InMemoryStore copy = new InMemoryStore();
            image.records().forEach(copy.image::add);
            return copy;
        }

        @Override
        public synchronized MemberMemory open() {
            return image.memory();
        }

        @Override
        public synchronized void append(List<MemberRecord> records) throws IOException {
            records.forEach(image::add);
            if (broken) {
                throw new IOException("disk full");
            }
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }
}
