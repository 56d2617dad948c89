/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemberStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.eventbus.ReplyException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a verticle on a node that was started elsewhere and outlives it. */
class SharedNodeTest {
    private final InMemoryCluster cluster = new InMemoryCluster();
    private final GossipNode node = Waiting.result(GossipNode.start(
            cluster.vertx,
            InMemoryCluster.options("a", 7_001).getNode(),
            Map.of("own", "1"),
            cluster.network.transport()));

    @AfterEach
    void close() {
        cluster.close();
    }

    private String deploy(GossipVerticle verticle) {
        return Waiting.result(cluster.vertx.deployVerticle(verticle));
    }

    private static GossipOptions options() {
        return new GossipOptions()
                .setInitialKeyValues(Map.of("color", "red"))
                .setService(new ServiceOffer("storage", 2, null));
    }

    @Test
    void usesIdentityAndKeysOfExistingNode() {
        cluster.deploy(InMemoryCluster.options("b", 7_002));
        deploy(new GossipVerticle(options(), node));

        ClusterPicture seen = Views.until(
                cluster.view("b"),
                picture -> picture.member("a")
                        .filter(member -> member.service().isPresent())
                        .isPresent());

        assertThat(seen.members()).hasSize(2);
        assertThat(seen.member("a").orElseThrow().identity()).isEqualTo(node.self());
        GossipService service = cluster.service("gossip");
        assertThat(Waiting.result(service.get("own")).value()).isEqualTo("1");
        assertThat(Waiting.result(service.get("color")).value()).isEqualTo("red");
        ClusterView view = cluster.view("gossip");
        Waiting.result(cluster.service("b").set("news", "1"));
        Views.until(
                view,
                picture -> picture.member("b")
                        .filter(member -> member.value("news").isPresent())
                        .isPresent());
    }

    @Test
    void metersDoNotReplaceTheRoundObserverOfTheApplication() throws InterruptedException {
        Semaphore rounds = new Semaphore(0);
        node.observeRounds(duration -> rounds.release());

        String deployment = deploy(new GossipVerticle(options(), node).meterRegistry(new SimpleMeterRegistry()));
        rounds.drainPermits();
        assertThat(rounds.tryAcquire(2, 60, TimeUnit.SECONDS))
                .as("while deployed")
                .isTrue();

        Waiting.result(cluster.vertx.undeploy(deployment));
        rounds.drainPermits();
        assertThat(rounds.tryAcquire(2, 60, TimeUnit.SECONDS)).as("afterwards").isTrue();
    }

    @Test
    void undeployKeepsNodeRunningAndDeletesOwnKeys() {
        for (int i = 0; i < 2; i++) {
            String deployment = deploy(new GossipVerticle(options(), node));
            GossipService service = cluster.service("gossip");
            Waiting.result(service.serveHttp(HttpAddress.parse("127.0.0.1:80").orElseThrow()));
            Throwable failure = Waiting.failure(service.leave());
            assertThat(((ReplyException) failure).failureCode()).isEqualTo(422);

            Waiting.result(cluster.vertx.undeploy(deployment));

            assertThat(node.termination().isComplete()).isFalse();
            assertThat(get("own")).contains("1");
            assertThat(get("color")).isEmpty();
            assertThat(get(ServiceInfo.KEY)).isEmpty();
            assertThat(get(ReservedKeys.HTTP)).isEmpty();
        }
        Waiting.result(node.<Object>withState(
                access -> access.set("own", "2"))); // would fail if the verticle still observed the node
    }

    @Test
    void aWithdrawnHttpAddressGivesWayToThatOfAnotherVerticle() {
        deploy(new GossipVerticle(new GossipOptions().setAddressPrefix("admin"), node));
        Waiting.result(cluster.service("admin")
                .serveHttp(HttpAddress.parse("127.0.0.1:80").orElseThrow()));
        String deployment = deploy(new GossipVerticle(options(), node));
        GossipService service = cluster.service("gossip");
        HttpAddress own = HttpAddress.parse("127.0.0.1:81").orElseThrow();

        Waiting.result(service.serveHttp(own));
        assertThat(get(ReservedKeys.HTTP)).contains("127.0.0.1:81");
        Waiting.result(service.serveHttp(null));
        assertThat(get(ReservedKeys.HTTP)).contains("127.0.0.1:80");
        Waiting.result(service.serveHttp(own));
        Waiting.result(cluster.vertx.undeploy(deployment));
        assertThat(get(ReservedKeys.HTTP)).contains("127.0.0.1:80");
    }

    @Test
    void metersCountServicesAndProviders() {
        ServiceRegistry services = ServiceRegistry.create(cluster.vertx);
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        deploy(new GossipVerticle(options(), node).meterRegistry(meters));
        Waiting.result(services.offer("orders", 80).compose(first -> services.offer("orders", 81)));

        Waiting.until(() -> meters.get("gossip.providers").gauge().value() == 3, meters::getMetersAsString);
        assertThat(meters.get("gossip.services").gauge().value()).isEqualTo(2);
    }

    private Optional<String> get(String key) {
        return Waiting.result(node.withState(access -> access.get(key)));
    }

    @Test
    void reconfigureIgnoresNodeOptions() {
        GossipVerticle verticle = new GossipVerticle(options(), node);
        deploy(verticle);
        GossipNodeOptions before = node.options();

        Reconfiguration change = Waiting.result(verticle.reconfigure(
                options().setNode(new GossipNodeOptions().setFanout(7)).setService(null)));

        assertThat(change.applied()).containsExactly("service");
        assertThat(change.needRestart()).isEmpty();
        assertThat(node.options()).isEqualTo(before);
        assertThat(verticle.options().getNode()).isEqualTo(before);
    }

    @Test
    void rejectsReservedKeysStoreAndNullNode() {
        GossipOptions reserved = new GossipOptions().setInitialKeyValues(Map.of("a", "1", "gossip:state", "leaving"));
        assertThat(Waiting.failure(cluster.vertx.deployVerticle(new GossipVerticle(reserved, node))))
                .hasMessageContaining("'gossip:state' starts with 'gossip:', which is reserved");
        assertThat(get("a")).isEmpty();

        assertThat(Waiting.failure(cluster.vertx.deployVerticle(
                        new GossipVerticle(options(), node).memberStore(new UnusedStore()))))
                .hasMessageContaining("cannot use memberStore with a node that is already running");
        assertThatThrownBy(() -> new GossipVerticle(options(), (GossipNode) null))
                .hasMessageContaining("the node has not started");
    }

    private static final class UnusedStore implements MemberStore {
        @Override
        public MemberMemory open() {
            throw new AssertionError("opened");
        }

        @Override
        public void append(List<MemberRecord> records) {
            throw new AssertionError("written");
        }

        @Override
        public void close() {}
    }
}
