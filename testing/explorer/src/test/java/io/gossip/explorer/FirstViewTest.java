/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.registry;
import static io.gossip.explorer.OfferCluster.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.OfferOptions;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member claims before it has a complete view of the cluster. */
@Tag("slow")
class FirstViewTest {
    @Test
    void aMemberListsAllProvidersWhenItBecomesReady() {
        OfferCluster.run(cluster -> {
            providers(cluster);
            Member member = start(cluster, cluster.host());
            while (!isReady(cluster, member)) {
                cluster.sleep(1);
            }
            assertThat(registry(member).providers("a")).hasSize(4);
        });
    }

    @Test
    void theFirstConfirmedWriteHasReachedAllMembers() {
        OfferCluster.run(cluster -> {
            List<Member> others = providers(cluster);
            Member member = start(cluster, cluster.host());
            Set<NodeIdentity> late = cluster.call(member, vertx -> write(member));

            assertThat(late).isEmpty();
            for (Member other : others) {
                assertThat(Objects.requireNonNull(discovery(other).picture())
                                .member("host4")
                                .flatMap(writer -> writer.value("key")))
                        .contains("value");
            }
        });
    }

    @Test
    void aMemberThatHearsNoSeedHasNoViewAndConfirmsNothing() {
        OfferCluster.run(cluster -> {
            providers(cluster);
            Host host = cluster.host();
            Fault cut = cluster.simulation.network().partition(List.of(host));
            Member member = start(cluster, host);

            assertThat(cluster.failure(member, vertx -> write(member)))
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            failure -> assertThat(failure.failureCode()).isEqualTo(503));
            assertThat(discovery(member).isComplete()).isFalse();
            cut.end();
            cluster.simulation.await(discovery(member).whenComplete());
            assertThat(registry(member).providers("a")).hasSize(4);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatReachesOnlyItselfHasNoPeer(ProtocolVersion version) {
        OfferCluster.run(cluster -> {
            Host seed = cluster.host();
            Host host = cluster.host();
            GossipOptions options = withLoopbackSeed(cluster, host);
            options.getNode().addSeedNode(seed.gossipAddress()).setProtocolVersion(version);
            Member member = cluster.start(host.startVertx(), options);
            cluster.sleep(10_000);

            assertThat(isReady(cluster, member)).isFalse();
            assertThat(cluster.failure(member, vertx -> write(member))).isInstanceOf(ReplyException.class);

            start(cluster, seed);
            cluster.simulation.await(discovery(member).whenComplete());
            assertThat(isReady(cluster, member)).isTrue();
        });
    }

    @Test
    void aMemberWhoseOnlySeedIsItsOwnLoopbackRunsAlone() {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            Member member = cluster.start(host.startVertx(), withLoopbackSeed(cluster, host));

            cluster.simulation.await(discovery(member).whenComplete());

            assertThat(isReady(cluster, member)).isTrue();
        });
    }

    @ParameterizedTest(name = "the seeds list a third address: {0}")
    @ValueSource(booleans = {true, false})
    void aMemberRunsAloneIfItsSeedsListOnlyItselfInBothIpVersions(boolean listsThird) {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            List<String> seeds = List.of(host.gossipAddress(), "[2001:db8::1]:7280", "[2001:db8::2]:7280")
                    .subList(0, listsThird ? 3 : 2);
            GossipOptions options = cluster.options(host);
            options.getNode().setSeedNodes(List.of()).setSeedSource(vertx -> Future.succeededFuture(seeds));
            Member member = cluster.start(host.startVertx(), options);

            cluster.simulation.sleep(Duration.ofSeconds(10));

            assertThat(isReady(cluster, member)).isEqualTo(!listsThird);
        });
    }

    /** Debian resolves the name of the machine to that seed. */
    private static GossipOptions withLoopbackSeed(OfferCluster cluster, Host host) {
        GossipOptions options = cluster.options(host);
        options.getNode()
                .setListenAddress("0.0.0.0:7280")
                .setAdvertiseAddress(host.gossipAddress())
                .setSeedNodes(List.of("127.0.1.1:7280"));
        return options;
    }

    @Test
    void aNamedMemberThatIsLostDelaysReadinessByOneSecondAndTheViewByThree() {
        OfferCluster.run(cluster -> {
            providers(cluster).get(3).host().powerOff();
            cluster.sleep(5_000);
            Member member = start(cluster, cluster.host());

            cluster.sleep(1_050);
            assertThat(isReady(cluster, member)).isTrue();
            assertThat(cluster.millisUntil(discovery(member).whenComplete())).isLessThan(2_000);
        });
    }

    @Test
    void aSoleSeedIsReadyAtOnceButWaitsForItsView() {
        OfferCluster.run(cluster -> {
            Member seed = providers(cluster).get(0);
            cluster.simulation.await(seed.stop());
            cluster.sleep(3_000);
            Member member = start(cluster, seed.host());

            assertThat(discovery(member).isComplete()).isFalse();
            while (!discovery(member).isComplete()) {
                assertThat(isReady(cluster, member)).isTrue();
                cluster.sleep(5);
            }
            assertThat(registry(member).providers("a")).hasSize(3);
        });
    }

    @Test
    void aMemberThatMayRunAloneDoesNotWaitForEver() {
        OfferCluster.run(cluster -> {
            Member seed = start(cluster, cluster.host());
            assertThat(cluster.millisUntil(seed.call(vertx -> write(seed)))).isZero();
            assertThat(cluster.millisUntil(discovery(seed).whenComplete())).isBetween(2_900L, 3_010L);
            seed.host().powerOff();

            Host host = cluster.host();
            Member patient =
                    cluster.start(host.startVertx(), cluster.options(host).setReadyTimeoutMillis(4_000));
            assertThat(cluster.millisUntil(patient.call(vertx -> write(patient))))
                    .isBetween(3_900L, 4_100L);
            cluster.simulation.await(discovery(patient).whenComplete());

            Host single = cluster.host();
            GossipOptions options = cluster.options(single);
            options.getNode().setSeedNodes(List.of());
            assertThat(discovery(cluster.start(single.startVertx(), options)).isComplete())
                    .isTrue();
        });
    }

    @Test
    void aRestartedMemberThatPeersContactFirstWaitsForAllOfThem() {
        for (int seed = 0; seed < 12; seed++) {
            long outageMillis = 700L * seed;
            Simulation.run(seed, simulation -> {
                OfferCluster cluster = new OfferCluster(simulation);
                List<Member> members = providers(cluster);
                Host host = members.get(3).host();
                simulation.await(members.get(3).stop());
                simulation.network().partition(List.of(host)).endAfter(Duration.ofMillis(1 + outageMillis));
                Member member = start(cluster, host);

                simulation.await(discovery(member).whenComplete());
                assertThat(registry(member).providers("a"))
                        .as("after %d ms", outageMillis)
                        .hasSize(3);
            });
        }
    }

    private static List<Member> providers(OfferCluster cluster) {
        List<Member> members = Stream.generate(cluster::add).limit(4).toList();
        members.forEach(member -> cluster.offer(member, "a", 80, new OfferOptions()));
        return members;
    }

    private static Member start(OfferCluster cluster, Host host) {
        return cluster.start(host.startVertx(), cluster.options(host));
    }

    private static boolean isReady(OfferCluster cluster, Member member) {
        return cluster.call(member, vertx -> service(member).status())
                .readiness()
                .ready();
    }

    private static Future<Set<NodeIdentity>> write(Member member) {
        return service(member)
                .set("key", "value")
                .compose(written -> service(member).awaitKnown(written.version(), Duration.ofSeconds(10)));
    }
}
