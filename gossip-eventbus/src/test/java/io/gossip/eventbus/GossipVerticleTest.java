/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.testkit.Waiting;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GossipVerticleTest {
    private final InMemoryCluster cluster = new InMemoryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void startsWithItsInitialKeysAndItsService() {
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("z", "1");
        keys.put("a", "2");
        cluster.deploy(InMemoryCluster.options("a", 7_001)
                .setInitialKeyValues(keys)
                .setService(new ServiceOffer("searcher", 1, null)));

        ClusterPicture picture = cluster.view("a").current();
        MemberPicture self = picture.member(picture.self()).orElseThrow();
        assertThat(picture.clusterId()).isEqualTo("test");
        assertThat(self.isLive()).isTrue();
        assertThat(self.entry("z").orElseThrow().version()).isEqualTo(2); // after the mark of the initial keys
        assertThat(self.entry("a").orElseThrow().version()).isEqualTo(3);
        assertThat(self.entry("service").orElseThrow().version()).isEqualTo(4);
        KeyMutation protocol = self.entry("gossip:protocol").orElseThrow();
        assertThat(protocol.version()).isEqualTo(6);
        assertThat(protocol.value()).isEqualTo("0,1,2");
        assertThat(self.service()).contains(new ServiceInfo("searcher", true, 1, "127.0.0.1:7001"));
    }

    @Test
    void replicatesWritesWithReturnedVersions() {
        cluster.deploy(InMemoryCluster.options("a", 7_001));
        cluster.deploy(InMemoryCluster.options("b", 7_002));
        ClusterView other = cluster.view("b");
        Views.until(other, picture -> isLive(picture, "a"));
        Promise<KeysPublication> received = Promise.promise();
        cluster.vertx.eventBus().<KeysPublication>localConsumer("b.keys", message -> {
            if (message.body().changes().stream()
                    .anyMatch(change -> change.key().equals("color"))) {
                received.tryComplete(message.body());
            }
        });

        WriteReply written = Waiting.result(cluster.service("a").set("color", "red"));

        KeysPublication publication = Waiting.result(received.future());
        assertThat(publication.node().nodeId()).isEqualTo("a");
        assertThat(publication.changes())
                .contains(new KeyChange("color", "red", written.version(), KeyChange.Kind.SET));
        assertThat(publication.maxVersion()).isEqualTo(written.version());
    }

    @Test
    void publishesDeletionAndExpiry() {
        cluster.deploy(InMemoryCluster.shortTimeoutOptions("a", 7_001));
        ClusterView view = cluster.view("a");
        List<KeyChange.Kind> kinds = Collections.synchronizedList(new ArrayList<>());
        view.onPublication(publication -> {
            if (publication instanceof KeysPublication keys) {
                keys.changes().forEach(change -> kinds.add(change.kind()));
            }
        });
        GossipService service = cluster.service("a");

        Waiting.result(service.set("k", "v"));
        Waiting.result(service.delete("k"));
        Views.until(view, picture -> self(picture).entry("k").isEmpty() && kinds.size() >= 3);

        assertThat(kinds).containsExactly(KeyChange.Kind.SET, KeyChange.Kind.DELETED, KeyChange.Kind.EXPIRED);
        assertThat(self(view.current()).lastGcVersion()).isEqualTo(4);
    }

    @Test
    void publishesThatAMemberLeft() {
        GossipOptions options = InMemoryCluster.shortTimeoutOptions("a", 7_001);
        options.getNode().setPhiThreshold(1_000);
        cluster.deploy(options);
        String other = cluster.deploy(InMemoryCluster.options("b", 7_002));
        NodeIdentity b = cluster.view("b").current().self();
        cluster.awaitAllLive("a", "b");
        Queue<MembersPublication> received = publicationsOf("a");

        Waiting.result(cluster.vertx.undeploy(other));

        MembersPublication left = skipTo(received, MembersPublication::left, b);
        assertThat(left.left()).containsExactly(b);
        assertThat(left.liveNodes()).extracting(NodeIdentity::nodeId).containsExactly("a");
        assertThat(skipTo(received, MembersPublication::removed, b).removed()).containsExactly(b);
    }

    @Test
    @Tag("slow")
    void publishesThatASilentMemberIsDeadThenRemoved() {
        cluster.deploy(InMemoryCluster.shortTimeoutOptions("a", 7_001));
        Queue<MembersPublication> received = publicationsOf("a");
        cluster.deploy(InMemoryCluster.options("b", 7_002));
        NodeIdentity b = cluster.view("b").current().self();
        skipTo(received, MembersPublication::alive, b);

        cluster.network.cut(InMemoryCluster.address(7_001), InMemoryCluster.address(7_002));

        skipTo(received, MembersPublication::dead, b);
        skipTo(received, MembersPublication::removed, b);
        Views.until(cluster.view("a"), picture -> picture.member("b").isEmpty());
    }

    @Test
    void rejectsPrefixInUse() {
        String first = cluster.deploy(InMemoryCluster.options("a", 7_001));
        Throwable failure = Waiting.failure(
                cluster.tryDeploy(InMemoryCluster.options("b", 7_002).setAddressPrefix("a")));
        assertThat(failure).hasMessageContaining("address prefix 'a' is already used by another GossipVerticle");

        Waiting.result(cluster.vertx.undeploy(first));
        cluster.deploy(InMemoryCluster.options("b", 7_002).setAddressPrefix("a"));
    }

    @Test
    void canBeRedeployedImmediately() {
        GossipOptions options = InMemoryCluster.options("a", 7_001);
        for (int i = 0; i < 3; i++) {
            String deployment = cluster.deploy(options);
            Waiting.result(cluster.service("a").members());
            Waiting.result(cluster.vertx.undeploy(deployment));
            assertThat(Waiting.failure(cluster.service("a").members()))
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            reply -> assertThat(reply.failureCode()).isEqualTo(503));
        }
    }

    @Test
    void releasesPrefixWhenStartFails() {
        cluster.deploy(InMemoryCluster.options("a", 7_001));
        Waiting.failure(cluster.tryDeploy(InMemoryCluster.options("b", 7_001)));
        cluster.deploy(InMemoryCluster.options("b", 7_002));
        Waiting.result(cluster.service("b").members());
    }

    @Test
    void rejectsUnknownServiceTypeWithoutClaimingPrefix() {
        GossipOptions options = InMemoryCluster.options("a", 7_001);
        Throwable failure = Waiting.failure(cluster.tryDeploy(options.setService(new ServiceOffer("cook", 0, null))));
        assertThat(failure).hasMessageStartingWith("Unknown service type 'cook'");
        cluster.deploy(options.setService(null));
    }

    @Test
    void letsAViewFollowTheNodeThatReplacesIt() {
        String first = cluster.deploy(InMemoryCluster.options("a", 7_001));
        ClusterView view = cluster.view("a");
        NodeIdentity before = view.current().self();
        Waiting.result(cluster.vertx.undeploy(first));
        cluster.deploy(InMemoryCluster.options("replacement", 7_003).setAddressPrefix("a"));

        ClusterPicture after = Views.until(view, picture -> !picture.self().equals(before));
        assertThat(after.self().nodeId()).isEqualTo("replacement");
    }

    @Test
    void reportsTheEndOfMembersThatARedeployedNodeDoesNotKnow() {
        String a = cluster.deploy(InMemoryCluster.options("a", 7_001));
        String b = cluster.deploy(InMemoryCluster.options("b", 7_002));
        cluster.awaitAllLive("a", "b");
        ClusterView view = cluster.view("a");
        Set<NodeIdentity> live = Views.liveByEvents(view);

        Waiting.result(cluster.vertx.undeploy(a));
        Waiting.result(cluster.vertx.undeploy(b));
        cluster.deploy(InMemoryCluster.options("replacement", 7_003).setAddressPrefix("a"));

        ClusterPicture after = Views.until(view, picture -> isLive(picture, "replacement"));
        assertThat(live).containsExactly(after.self());
    }

    /** Records the changes, because a test that stalls can miss a state that lasts only for a short grace period. */
    private Queue<MembersPublication> publicationsOf(String name) {
        Queue<MembersPublication> received = new ConcurrentLinkedQueue<>();
        cluster.view(name).onMembers(received::add);
        return received;
    }

    /** Waits for a publication that has the member in a list, and drops those before it. */
    private static MembersPublication skipTo(
            Queue<MembersPublication> received,
            Function<MembersPublication, List<NodeIdentity>> list,
            NodeIdentity member) {
        Predicate<MembersPublication> matches = change -> list.apply(change).contains(member);
        Waiting.until(() -> received.stream().anyMatch(matches), () -> received);
        while (!matches.test(received.element())) {
            received.remove();
        }
        return received.element();
    }

    private static MemberPicture self(ClusterPicture picture) {
        return picture.member(picture.self()).orElseThrow();
    }

    private static boolean isLive(ClusterPicture picture, String nodeId) {
        return picture.member(nodeId).filter(MemberPicture::isLive).isPresent();
    }
}
