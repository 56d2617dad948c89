/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.engine.ReservedKeys;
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

/** A verticle beside a node that somebody else has started, and goes on with. */
class SharedNodeTest {
    private final InMemoryCluster neighbourhood = new InMemoryCluster();
    private final GossipNode node = Waiting.result(GossipNode.start(
            neighbourhood.vertx,
            InMemoryCluster.options("a", 7_001).getNode(),
            Map.of("own", "1"),
            neighbourhood.network.transport()));

    @AfterEach
    void close() {
        neighbourhood.close();
    }

    private String deploy(GossipVerticle verticle) {
        return Waiting.result(neighbourhood.vertx.deployVerticle(verticle));
    }

    private static GossipOptions options() {
        return new GossipOptions()
                .setInitialKeyValues(Map.of("color", "red"))
                .setService(new ServiceOffer("storage", 2, null));
    }

    @Test
    void isOneMemberWithTheNode() {
        neighbourhood.deploy(InMemoryCluster.options("b", 7_002));
        deploy(new GossipVerticle(options(), node));

        ClusterPicture seen = Views.until(
                neighbourhood.view("b"),
                picture -> picture.member("a")
                        .filter(member -> member.service().isPresent())
                        .isPresent());

        assertThat(seen.members()).hasSize(2);
        assertThat(seen.member("a").orElseThrow().identity()).isEqualTo(node.self());
        GossipService service = neighbourhood.service("gossip");
        assertThat(Waiting.result(service.get("own")).value()).isEqualTo("1");
        assertThat(Waiting.result(service.get("color")).value()).isEqualTo("red");
        ClusterView view = neighbourhood.view("gossip");
        Waiting.result(neighbourhood.service("b").set("news", "1"));
        Views.until(
                view,
                picture -> picture.member("b")
                        .filter(member -> member.value("news").isPresent())
                        .isPresent());
    }

    @Test
    void metersDoNotReplaceTheRoundHandlerOfTheApplication() throws InterruptedException {
        Semaphore rounds = new Semaphore(0);
        node.roundHandler(duration -> rounds.release());

        String deployment = deploy(new GossipVerticle(options(), node).meterRegistry(new SimpleMeterRegistry()));
        rounds.drainPermits();
        assertThat(rounds.tryAcquire(2, 60, TimeUnit.SECONDS))
                .as("while deployed")
                .isTrue();

        Waiting.result(neighbourhood.vertx.undeploy(deployment));
        rounds.drainPermits();
        assertThat(rounds.tryAcquire(2, 60, TimeUnit.SECONDS)).as("afterwards").isTrue();
    }

    @Test
    void leavesTheNodeToItsOwnerAndTakesBackWhatItSaid() {
        for (int i = 0; i < 2; i++) {
            String deployment = deploy(new GossipVerticle(options(), node));
            GossipService service = neighbourhood.service("gossip");
            Waiting.result(service.serveHttp(HttpAddress.parse("127.0.0.1:80").orElseThrow()));
            Throwable refusal = Waiting.failure(service.leave());
            assertThat(((ReplyException) refusal).failureCode()).isEqualTo(422);

            Waiting.result(neighbourhood.vertx.undeploy(deployment));

            assertThat(node.termination().isComplete()).isFalse();
            assertThat(get("own")).contains("1");
            assertThat(get("color")).isEmpty();
            assertThat(get(ServiceInfo.KEY)).isEmpty();
            assertThat(get(ReservedKeys.HTTP)).isEmpty();
        }
        Waiting.result(
                node.<Object>withState(access -> access.set("own", "2"))); // would fail if somebody still listened
    }

    private Optional<String> get(String key) {
        return Waiting.result(node.withState(access -> access.get(key)));
    }

    @Test
    void reconfiguresWhatIsItsOwn() {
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
    void refusesKeysThatTheNodeCannotHaveAndAStore() {
        GossipOptions reserved = new GossipOptions().setInitialKeyValues(Map.of("a", "1", "gossip:state", "leaving"));
        assertThat(Waiting.failure(neighbourhood.vertx.deployVerticle(new GossipVerticle(reserved, node))))
                .hasMessageContaining("'gossip:state' starts with 'gossip:', which is reserved");
        assertThat(get("a")).isEmpty();

        assertThat(Waiting.failure(neighbourhood.vertx.deployVerticle(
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
