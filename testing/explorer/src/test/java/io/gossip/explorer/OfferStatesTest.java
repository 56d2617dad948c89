/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.node;
import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.CheckFailure;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.discovery.Offers;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.OfferStatus;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.index.StatesKey;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.InProcessSnapshotPublisher;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the state and the reason of an offer, as another member sees them. */
@Tag("slow")
class OfferStatesTest {
    private final AtomicReference<Future<?>> outcome = new AtomicReference<>(Future.succeededFuture());
    private final OfferOptions checked = new OfferOptions().setCheck(outcome::get);

    static List<String> states(Member reader) {
        return discovery(reader).index().offers().stream()
                .map(offer -> offer.name() + " " + offer.state() + (offer.fault() ? "!" : "")
                        + (offer.reason().isEmpty() ? "" : ": " + offer.reason()))
                .toList();
    }

    @Test
    void oneOfferServesSeveralShardsInEveryState() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member provider = cluster.add();
            ServiceRegistry services = registry(reader);
            List<List<Long>> reported = new ArrayList<>();
            cluster.offer(provider, "a", 80, checked.setShards(2, 1, 2));
            cluster.call(
                    reader,
                    vertx -> Future.succeededFuture(
                            services.onProviders("a", all -> all.forEach(one -> reported.add(services.shards(one))))));
            cluster.sleep(1_000);
            assertThat(Stream.of(0, 1, 2, 3)
                            .map(shard -> services.providers("a", shard).size()))
                    .containsExactly(0, 1, 1, 0);
            assertThat(services.providers("a"))
                    .singleElement()
                    .matches(only -> only.service().shard() == 2);

            cluster.offer(provider, "a", 80, checked.setShards(2, 3));
            cluster.sleep(1_000);
            assertThat(Stream.of(0, 1, 2, 3)
                            .map(shard -> services.providers("a", shard).size()))
                    .containsExactly(0, 0, 1, 1);
            assertThat(reported).containsExactly(List.of(2L, 1L), List.of(2L, 3L));

            outcome.set(Future.failedFuture(new CheckFailure("refused")));
            cluster.sleep(5_000);
            assertThat(discovery(reader).index().explain("a", Selection.ALL.shard(3)))
                    .startsWith("1 failing");
        });
    }

    @Test
    void requiredKeysHoldOffersBackAtACallerThatRequiresNone() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Host host = cluster.host();
            Member provider =
                    cluster.start(host.startVertx(), cluster.options(host).setRequiredKeys(List.of("warm")));
            cluster.offer(provider, "a", 80, new OfferOptions());
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("a starting: its member lacks a required key");
            assertThat(Objects.requireNonNull(discovery(reader).picture())
                            .member(host.toString())
                            .orElseThrow()
                            .entries(OfferKey.PREFIX))
                    .as("the keys in which every release finds providers")
                    .isEmpty();

            cluster.call(provider, vertx -> OfferCluster.service(provider).set("warm", ""));
            cluster.sleep(1_000);
            assertThat(states(reader)).containsExactly("a ready");

            cluster.call(provider, vertx -> OfferCluster.service(provider).delete("warm"));
            cluster.sleep(1_000);
            assertThat(registry(reader).providers("a")).isEmpty();
        });
    }

    @Test
    void requiredKeysHoldBackTheOffersOfEveryPrefixOfTheirNode() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Host host = cluster.host();
            Member provider =
                    cluster.start(host.startVertx(), cluster.options(host).setRequiredKeys(List.of("warm")));
            cluster.deploy(provider, new GossipVerticle(new GossipOptions().setAddressPrefix("admin"), node(provider)));
            cluster.call(
                    provider,
                    vertx -> Discovery.of(vertx, new GossipAddresses("admin"))
                            .offers()
                            .lease("a", 80, new OfferOptions(), Duration.ofMinutes(1)));
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("a starting: its member lacks a required key");

            cluster.call(provider, vertx -> OfferCluster.service(provider).set("warm", ""));
            cluster.sleep(1_000);
            assertThat(states(reader)).containsExactly("a ready");
        });
    }

    @Test
    void anOfferDoesNotWaitForTheRequiredServiceKeyThatItHasWithdrawn() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Host host = cluster.host();
            Member provider =
                    cluster.start(host.startVertx(), cluster.options(host).setRequiredKeys(List.of("service")));
            cluster.call(provider, vertx -> registry(provider).register("storage", 0, host.address() + ":80"));
            outcome.set(Future.failedFuture("cold"));
            cluster.offer(provider, "storage", 80, checked);
            cluster.sleep(3_000);
            assertThat(registry(reader).providers("storage")).isEmpty();

            outcome.set(Future.succeededFuture());
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("storage ready");
            assertThat(states(provider)).containsExactly("storage ready");
        });
    }

    @Test
    void anOfferStartsFailsRecoversAndDies() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            assertThat(discovery(reader).index().explain("a", Selection.ALL)).isEqualTo("this member is alone");
            Member provider = cluster.add();
            outcome.set(Future.failedFuture(new CheckFailure("refused")));
            cluster.offer(
                    provider,
                    "a",
                    80,
                    checked.putMetadata("v", "2").setShard(3).setTls(true).setHost("::1"));
            cluster.sleep(55_000);
            assertThat(states(reader)).containsExactly("a starting: its check has not passed yet, refused");
            OfferStatus starting = discovery(reader).index().offers().get(0);

            outcome.set(Future.failedFuture(new CheckFailure("status 404")));
            cluster.sleep(10_000);
            assertThat(states(reader)).containsExactly("a failing!: its check fails, status 404");

            outcome.set(Future.succeededFuture());
            cluster.sleep(3_000);
            assertThat(states(reader)).containsExactly("a ready");
            assertThat(discovery(reader).index().offers().get(0).listing()).isEqualTo(starting.listing());

            outcome.set(Promise.promise().future());
            cluster.sleep(7_000);
            assertThat(states(reader)).containsExactly("a failing!: its check fails, timed out");
            assertThat(cluster.failure(
                            reader,
                            vertx -> registry(reader)
                                    .balancedClient("a")
                                    .request(new RequestOptions().setTimeout(1_000))))
                    .hasMessageContaining("no ready member offers the service (1 failing: its check fails, timed out)");
            assertThat(discovery(reader).index().explain("a", Selection.ALL.shard(1)))
                    .isEqualTo("no offer matches the selection");

            provider.kill();
            cluster.sleep(30_000);
            assertThat(states(reader)).containsExactly("a dead!: its member is dead");

            cluster.start(provider.host().startVertx(), cluster.options(provider.host()));
            cluster.sleep(5_000);
            assertThat(states(reader)).isEmpty();
        });
    }

    @Test
    void aChangingMessageIsNeitherSentNorCausesWrites() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member provider = cluster.add();
            AtomicInteger runs = new AtomicInteger();
            cluster.offer(provider, "a", 80, new OfferOptions().setCheck(() -> {
                        int run = runs.getAndIncrement();
                        String message = "password " + run;
                        return run == 0
                                ? Future.succeededFuture()
                                : Future.failedFuture(
                                        run < 4 || run % 2 == 0 ? new IOException(message) : new Error(message));
                    }));
            cluster.sleep(4_000);
            long version = ownVersion(provider);

            cluster.sleep(400_000);

            assertThat(runs.get()).isGreaterThan(400);
            assertThat(ownVersion(provider)).isEqualTo(version);
            assertThat(states(reader)).containsExactly("a failing!: its check fails, IOException");
            assertThat(picture(reader).toJson().encode()).doesNotContain("password");
            assertThat(cluster.log()).containsOnlyOnce("password");
        });
    }

    @Test
    void anExpiredLeaseStaysForAnHourUnlessItIsDeletedOrRenewed() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            Offers offers = discovery(member).offers();
            for (String name : List.of("a", "b", "c")) {
                cluster.call(member, vertx -> offers.lease(name, 80, new OfferOptions(), Duration.ofSeconds(1)));
            }
            cluster.sleep(3_000);
            assertThat(cluster.<Optional<?>>call(
                            member, vertx -> offers.release("a", 80).map(it -> it)))
                    .isEmpty();
            cluster.call(member, vertx -> offers.lease("b", 80, new OfferOptions(), Duration.ofSeconds(9)));
            assertThat(states(member)).containsExactly("b ready", "c expired: it was not renewed");

            cluster.call(member, vertx -> offers.release("b", 80));
            cluster.sleep(3_590_000);
            assertThat(states(member)).containsExactly("c expired: it was not renewed");
            cluster.sleep(10_000);
            assertThat(states(member)).isEmpty();
        });
    }

    @Test
    void noSnapshotLacksAnOfferWhileStatesChange() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member provider = cluster.add();
            cluster.offer(provider, "a", 80, checked);
            cluster.offer(provider, "b", 80, checked);
            cluster.sleep(1_000);
            List<Integer> counts = new ArrayList<>();
            for (Member member : List.of(reader, provider)) {
                Discovery own = discovery(member);
                InProcessSnapshotPublisher.follow(
                        own.vertx(),
                        own.addresses(),
                        update -> counts.add(own.index().offers().size()));
            }

            outcome.set(Future.failedFuture("down"));
            cluster.sleep(4_000);
            outcome.set(Future.succeededFuture());
            cluster.sleep(4_000);
            cluster.call(provider, vertx -> discovery(provider).offers().drain(null));

            assertThat(counts).hasSizeGreaterThan(12).containsOnly(2);
        });
    }

    @Test
    void aRejectedRenewalKeepsTheFormerExpiry() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.VERTICLE, node -> node.setMaxDatagramBytes(1_400));
            Offers offers = discovery(member).offers();
            OfferOptions large = new OfferOptions().putMetadata("a", "x".repeat(3_000));
            cluster.call(member, vertx -> offers.lease("a", 80, new OfferOptions(), Duration.ofSeconds(10)));
            cluster.sleep(5_000);

            cluster.failure(member, vertx -> offers.lease("a", 80, large, Duration.ofSeconds(1)));

            cluster.sleep(4_000);
            assertThat(states(member)).containsExactly("a ready");
            cluster.sleep(2_000);
            assertThat(states(member)).containsExactly("a expired: it was not renewed");
        });
    }

    @Test
    void aLeaseThatIsRejectedTwiceAtOnceNeverExpires() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.VERTICLE, node -> node.setMaxDatagramBytes(1_400));
            Offers offers = discovery(member).offers();
            OfferOptions large = new OfferOptions().putMetadata("a", "x".repeat(3_000));
            Duration lease = Duration.ofSeconds(1);

            cluster.failure(
                    member,
                    vertx -> Future.join(offers.lease("a", 80, large, lease), offers.lease("a", 80, large, lease)));
            cluster.sleep(3_000);

            assertThat(cluster.log()).doesNotContain("has expired");
        });
    }

    @Test
    void onePassingInstanceSuffices() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            List<Context> instances = new ArrayList<>();
            Set<Context> passing = new HashSet<>();
            cluster.call(
                    member,
                    vertx -> vertx.deployVerticle(
                            () -> context -> {
                                instances.add(context);
                                return registry(member)
                                        .offer(
                                                "a",
                                                80,
                                                new OfferOptions()
                                                        .setCheck(() -> passing.contains(context)
                                                                ? Future.succeededFuture()
                                                                : Future.failedFuture("down")));
                            },
                            new DeploymentOptions().setInstances(3)));
            assertThat(instances).hasSize(3);

            for (Context instance : instances) {
                passing.add(instance);
                cluster.sleep(4_000);
                assertThat(states(member)).containsExactly("a ready");
                passing.clear();
                cluster.sleep(4_000);
                assertThat(states(member)).containsExactly("a failing!: its check fails");
            }
        });
    }

    @Test
    void readersSkipWhatIsMalformedAndPreferTheOffersOwnKey() {
        OfferCluster.run(cluster -> {
            Member reader = cluster.add();
            Member writer = cluster.add();
            cluster.offer(writer, "a", 80, new OfferOptions());
            for (String value : List.of("", "null", "[]", "{", "7", "[".repeat(5_000), "{\"b/1\":null}")) {
                writeStates(cluster, writer, value);
                assertThat(states(reader)).as(value).containsExactly("a ready");
            }

            writeStates(cluster, writer, """
                    {"a/80":{"state":"failing"}, "b":{"state":"failing"}, "b/0":{"state":"failing"}, "b/01":{"state":"failing"},
                     "<b>/1":{"state":"failing"}, "b/1":{"state":"ready"}, "b/2":{"state":"dead"}, "b/3":{"state":7}, "b/4":[],
                     "b/5":{"state":"failing","host":"0.0.0.0"}, "b/6":{"state":"failing","metadata":{"k":1}},
                     "b/7":{"state":"failing","shard":"x"}, "b/8":{"state":"failing","host":null},
                     "c/1":{"state":"failing","cause":"<script>","later":1}, "d/1":{"state":"drained","cause":"X","overdue":true}}""");

            assertThat(states(reader))
                    .containsExactly("a ready", "c failing!: its check fails", "d drained: until 'gossip resume'");
        });
    }

    @Test
    void aServiceHasAGaugeWhileItHasAnOfferThatIsNotDrained() {
        OfferCluster.run(cluster -> {
            MeterRegistry meters = new SimpleMeterRegistry();
            Member reader = addMetered(cluster, meters);
            Member provider = cluster.add();
            cluster.offer(provider, "sick", 80, checked);
            cluster.offer(provider, "drained", 80, new OfferOptions());
            Offer withdrawn = cluster.offer(provider, "withdrawn", 80, new OfferOptions());
            cluster.sleep(2_000);
            assertThat(gauges(meters)).isEqualTo(Map.of("sick", 1.0, "drained", 1.0, "withdrawn", 1.0));

            outcome.set(Future.failedFuture("down"));
            cluster.call(provider, vertx -> discovery(provider).offers().drain("drained"));
            cluster.call(provider, vertx -> withdrawn.withdraw());
            cluster.sleep(4_000);
            assertThat(gauges(meters)).isEqualTo(Map.of("sick", 0.0));

            for (int i = 0; i < 260; i++) {
                Member member = i % 2 == 0 ? provider : reader;
                String name = "a" + i;
                cluster.call(member, vertx -> registry(member).offer(name, 80));
            }
            cluster.sleep(4_000);
            assertThat(gauges(meters)).hasSize(256).containsEntry("sick", 0.0);
        });
    }

    @Test
    void aServiceThatNeverStartsHasAGaugeOfZero() {
        OfferCluster.run(cluster -> {
            MeterRegistry meters = new SimpleMeterRegistry();
            addMetered(cluster, meters);
            Member provider = cluster.add();
            outcome.set(Future.failedFuture("down"));
            cluster.offer(provider, "a", 80, checked);
            cluster.sleep(2_000);
            assertThat(gauges(meters)).isEqualTo(Map.of("a", 0.0));

            cluster.sleep(60_000);
            provider.kill();
            cluster.sleep(60_000);
            assertThat(gauges(meters)).isEqualTo(Map.of("a", 0.0));
        });
    }

    @Test
    void aDeadOfferKeepsItsGaugeOnlyIfNoProviderHasOutlivedIt() {
        OfferCluster.run(cluster -> {
            MeterRegistry meters = new SimpleMeterRegistry();
            addMetered(cluster, meters);
            Member crashed = cluster.add();
            Member survivor = cluster.add();
            for (String name : List.of("alone", "drainedBefore", "drainedAfter", "withdrawnAfter", "crashesAfter")) {
                cluster.offer(crashed, name, 80, new OfferOptions());
            }
            for (String name : List.of("drainedBefore", "drainedAfter", "crashesAfter")) {
                cluster.offer(survivor, name, 80, new OfferOptions());
            }
            Offer withdrawn = cluster.offer(survivor, "withdrawnAfter", 80, new OfferOptions());
            cluster.call(survivor, vertx -> discovery(survivor).offers().drain("drainedBefore"));

            crashed.kill();
            cluster.sleep(60_000);
            cluster.call(survivor, vertx -> discovery(survivor).offers().drain("drainedAfter"));
            cluster.call(survivor, vertx -> withdrawn.withdraw());
            cluster.sleep(4_000);
            assertThat(gauges(meters)).isEqualTo(Map.of("alone", 0.0, "drainedBefore", 0.0, "crashesAfter", 1.0));

            MeterRegistry ofLaterMember = new SimpleMeterRegistry();
            addMetered(cluster, ofLaterMember);
            cluster.sleep(60_000);
            assertThat(gauges(ofLaterMember)).containsEntry("alone", 0.0);

            survivor.kill();
            cluster.sleep(60_000);
            assertThat(gauges(meters)).isEqualTo(Map.of("alone", 0.0, "drainedBefore", 0.0, "crashesAfter", 0.0));
        });
    }

    private static Member addMetered(OfferCluster cluster, MeterRegistry meters) {
        Host host = cluster.host();
        Member member = host.startVertx();
        cluster.simulation.await(member.ready());
        cluster.deploy(member, new GossipVerticle(cluster.options(host)).meterRegistry(meters));
        return member;
    }

    private static Map<String, Double> gauges(MeterRegistry meters) {
        return meters.find("gossip.service.providers").gauges().stream()
                .collect(Collectors.toMap(gauge -> gauge.getId().getTag("service"), Gauge::value));
    }

    private static void writeStates(OfferCluster cluster, Member writer, String value) {
        cluster.call(
                writer,
                vertx -> node(writer).withState(access -> access.setReserved(StatesKey.KEY, Optional.of(value))));
        cluster.sleep(2_000);
    }

    private static ClusterPicture picture(Member member) {
        return Objects.requireNonNull(discovery(member).picture());
    }

    private static long ownVersion(Member member) {
        return picture(member).member(node(member).self()).orElseThrow().maxVersion();
    }
}
