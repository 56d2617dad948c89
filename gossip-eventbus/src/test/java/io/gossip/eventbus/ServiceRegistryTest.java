/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.gossip.testkit.Allocation;
import io.gossip.testkit.Waiting;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServiceRegistryTest {
    private static final Duration LONG = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS - 1);

    private final InMemoryCluster cluster = new InMemoryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void findsProvidersByTypeAndShardUntilTheyAreGone() {
        cluster.deploy(InMemoryCluster.options("a", 7_001));
        String second = cluster.deploy(offering("b", 7_002, "storage", 1));
        cluster.deploy(offering("c", 7_003, "storage", 2));
        cluster.deploy(offering("d", 7_004, "api_gateway", 0));
        ServiceRegistry registry = registry("a");

        Waiting.result(registry.awaitProviders("storage", 2, LONG));
        Waiting.result(registry.awaitProviders("api_gateway", 1, LONG));
        assertThat(names(registry.providers("storage"))).containsExactly("b", "c");
        assertThat(names(registry.providers("storage", 2))).containsExactly("c");
        assertThat(registry.providers("storage", 2).get(0).host()).isEqualTo("127.0.0.1:7003");
        assertThat(registry.providers("storage", 3)).isEmpty();
        assertThat(registry.next("searcher")).isEmpty();
        assertThat(registry.spectators())
                .extracting(member -> member.identity().nodeId())
                .containsExactly("a");

        cluster.awaitAllLive("a", "b");
        Waiting.result(cluster.vertx.undeploy(second));
        ClusterView view = cluster.view("a");
        Views.until(view, picture -> picture.providers("storage").size() == 1);
        assertThat(view.current().services().keySet()).containsExactly("api_gateway", "storage");
    }

    @Test
    void allMembersFindTheSameOwnersInDifferentZonesUntilOneWithdraws() {
        List<String> members = List.of("a", "b", "c");
        for (int i = 0; i < 3; i++) {
            GossipOptions options = offering(members.get(i), 7_001 + i, "storage", i);
            options.getNode().setZone(i < 2 ? "east" : "west");
            cluster.deploy(options);
        }
        ServiceRegistry first = registry("a");
        ServiceRegistry second = registry("b");
        Waiting.result(first.awaitProviders("storage", 3, LONG));
        Waiting.result(second.awaitProviders("storage", 3, LONG));

        Set<ServiceProvider> owners = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            ServiceProvider owner = first.owner("storage", "key-" + i).orElseThrow();
            owners.add(owner);
            List<ServiceProvider> two = second.owners("storage", "key-" + i, 2);
            assertThat(two).hasSize(2).startsWith(owner);
            assertThat(names(two)).contains("c");
        }
        assertThat(owners).hasSize(3);
        assertThat(first.owner("searcher", "key")).isEmpty();
        assertThat(first.owners("searcher", "key", 2)).isEmpty();

        ClusterView view = cluster.view("a");
        assertThat(view.current().owners("storage", "key", 3)).hasSize(3);
        Waiting.result(second.withdraw());
        Views.until(view, picture -> picture.providers("storage").size() == 2);
        assertThat(names(view.current().owners("storage", "key", 3))).containsExactlyInAnyOrder("a", "c");
    }

    @Test
    void selectsProvidersRoundRobin() {
        cluster.deploy(offering("a", 7_001, "storage", 0));
        cluster.deploy(offering("b", 7_002, "storage", 0));
        cluster.deploy(offering("c", 7_003, "storage", 1));
        ServiceRegistry registry = registry("a");
        Waiting.result(registry.awaitProviders("storage", 3, LONG));

        Set<String> picked = new TreeSet<>();
        Set<String> ofShardZero = new TreeSet<>();
        for (int i = 0; i < 3; i++) {
            picked.add(registry.next("storage").orElseThrow().member().nodeId());
            ofShardZero.add(registry.next("storage", 0).orElseThrow().member().nodeId());
        }
        assertThat(picked).containsExactly("a", "b", "c");
        assertThat(ofShardZero).containsExactly("a", "b");
    }

    @Test
    void nextAllocatesOnlyItsResultAndFollowsEachChange() {
        cluster.deploy(offering("a", 7_001, "storage", 0));
        ServiceRegistry registry = registry("a");
        Waiting.result(registry.awaitProviders("storage", 1, LONG));
        ServiceProvider provider = registry.next("storage").orElseThrow();
        Object[] kept = new Object[1];

        assertThat(Allocation.perStep(2_000, i -> kept[0] = registry.next("storage")))
                .isLessThan(Allocation.perStep(2_000, i -> kept[0] = Optional.of(provider)) + 8);

        Waiting.result(registry.register("storage", 0, "127.0.0.1:81"));
        Views.until(cluster.view("a"), picture -> !picture.providers("storage").contains(provider));
        assertThat(registry.next("storage")).map(ServiceProvider::host).hasValue("127.0.0.1:81");
        Waiting.result(registry.withdraw());
        Views.until(cluster.view("a"), picture -> picture.providers("storage").isEmpty());
        assertThat(registry.next("storage")).isEmpty();
    }

    @Test
    void forgetsTheTurnsOfShardsThatAreGone() {
        cluster.deploy(offering("a", 7_001, "storage", 0));
        ServiceRegistry registry = registry("a");
        for (long next = 1; next <= 20; next++) {
            long shard = next;
            Waiting.result(registry.register("storage", shard, null));
            Waiting.until(() -> registry.next("storage", shard).isPresent(), () -> shard);
        }

        assertThat(registry).extracting("rotations", MAP).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void registersUpdatesAndWithdrawsCustomType() {
        cluster.deploy(InMemoryCluster.options("a", 7_001).setServiceTypes(Map.of("billing", true)));
        ServiceRegistry registry = registry("a");
        List<List<String>> reported = Collections.synchronizedList(new ArrayList<>());
        Registration watch = registry.onProviders(
                "billing",
                providers -> reported.add(providers.stream()
                        .map(provider -> provider.service().shard() + "@" + provider.host())
                        .toList()));

        Waiting.result(registry.register("billing", 1, "127.0.0.1:81"));
        Waiting.result(registry.register("billing", 1, "127.0.0.1:81"));
        Waiting.result(cluster.service("a").set("other", "key"));
        Waiting.result(registry.register("billing", 2, null));
        Waiting.result(registry.withdraw());
        ClusterView view = cluster.view("a");
        Views.until(view, picture -> picture.providers("billing").isEmpty());
        assertThat(Waiting.failure(registry.register("cook", 0, null)))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        reply -> assertThat(reply.failureCode()).isEqualTo(400));

        Waiting.result(registry.awaitProviders("billing", 0, LONG));
        assertThat(reported)
                .containsExactly(List.of(), List.of("1@127.0.0.1:81"), List.of("2@127.0.0.1:81"), List.of());
        watch.close();
        Waiting.result(registry.register("billing", 3, null));
        Waiting.result(registry.awaitProviders("billing", 1, LONG));
        assertThat(reported).hasSize(4);
    }

    @Test
    void findsUndeclaredTypesAndIgnoresMalformedServices() {
        cluster.deploy(InMemoryCluster.options("a", 7_001));
        cluster.deploy(InMemoryCluster.options("b", 7_002)
                .setInitialKeyValues(
                        Map.of("service", "{\"type\":\"cook\",\"sharded\":true,\"shard\":7,\"host\":\"h\"}")));
        cluster.deploy(InMemoryCluster.options("c", 7_003).setInitialKeyValues(Map.of("service", "[{\"type\":")));
        ClusterView view = cluster.view("a");
        Views.until(
                view,
                picture -> picture.providers("cook", 7).size() == 1
                        && picture.member("c")
                                .filter(member -> member.isLive()
                                        && member.value("service").isPresent())
                                .isPresent());
        assertThat(view.current().spectators())
                .extracting(member -> member.identity().nodeId())
                .containsExactly("a", "c");
    }

    @Test
    void findsOnlyMembersWithRequiredKeys() {
        cluster.deploy(InMemoryCluster.options("a", 7_001).setRequiredKeys(List.of("service", "warm")));
        cluster.deploy(offering("b", 7_002, "storage", 0));
        ClusterView view = cluster.view("a");
        Views.until(
                view,
                picture -> picture.member("b")
                        .filter(member -> member.isLive() && member.service().isPresent())
                        .isPresent());
        assertThat(view.current().requiredKeys()).containsExactly("service", "warm");
        assertThat(view.current().readyMembers()).isEmpty();
        assertThat(view.current().providers("storage")).isEmpty();

        Waiting.result(cluster.service("b").set("warm", ""));
        Views.until(view, picture -> picture.providers("storage").size() == 1);
        assertThat(view.current().readyMembers()).hasSize(1);

        Waiting.result(cluster.service("b").delete("warm"));
        Views.until(view, picture -> picture.providers("storage").isEmpty());
        assertThat(view.current().liveMembers()).hasSize(2);
    }

    private ServiceRegistry registry(String name) {
        return ServiceRegistry.create(cluster.view(name), cluster.service(name));
    }

    private static GossipOptions offering(String name, int port, String type, long shard) {
        return InMemoryCluster.options(name, port).setService(new ServiceOffer(type, shard, null));
    }

    private static List<String> names(List<ServiceProvider> providers) {
        return providers.stream().map(provider -> provider.member().nodeId()).toList();
    }
}
