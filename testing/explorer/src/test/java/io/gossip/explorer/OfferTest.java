/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.node;
import static io.gossip.explorer.OfferCluster.registry;
import static io.gossip.explorer.OfferCluster.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.discovery.Offers;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.Provider;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.eventbus.internal.index.Selection;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Offers, their checks and leases, and the lookups that find them. */
@Tag("slow")
class OfferTest {
    @Test
    void allLookupsSelectAmongSeveralOffersOfAMember() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            ServiceRegistry all = registry(caller);
            ServiceRegistry second = all.where("version", "2");
            List<Integer> sizes = new ArrayList<>();
            cluster.call(
                    caller,
                    vertx -> Future.succeededFuture(second.onProviders("stock", found -> sizes.add(found.size()))));
            Future<List<ServiceProvider>> awaited =
                    caller.call(vertx -> second.awaitProviders("stock", 1, Duration.ofMinutes(1)));
            cluster.offer(provider, "stock", 81, version("1"));
            Offer offer = cluster.offer(
                    provider,
                    "stock",
                    82,
                    version("2").setShard(3).setHost("2001:db8::7").setTls(true));

            ServiceProvider found =
                    new ServiceProvider(node(provider).self(), new ServiceInfo("stock", true, 3, "[2001:db8::7]:82"));
            assertThat(offer.service()).isEqualTo(found.service());
            assertThat(all.providers("stock")).hasSize(2);
            assertThat(awaited.result()).containsExactly(found);
            assertThat(all.shard(3).providers("stock")).containsExactly(found);
            assertThat(second.next("stock")).contains(found);
            assertThat(second.owner("stock", "key")).contains(found);
            assertThat(second.where("version", "1").providers("stock")).isEmpty();
            assertThat(all.metadata(found)).isEqualTo(Map.of("version", "2"));
            assertThat(all.owners("stock", "key", 2)).hasSize(1);
            assertThat(all.spectators())
                    .extracting(MemberPicture::identity)
                    .containsExactly(node(caller).self());
            ProviderIndex index = discovery(caller).index();
            assertThat(index.providers("stock", Selection.ALL))
                    .extracting(Provider::tls)
                    .containsExactly(false, true);

            cluster.call(caller, vertx -> service(caller).set("unrelated", "1"));
            assertThat(discovery(caller).index()).isSameAs(index);
            cluster.offer(provider, "stock", 81, version("2"));
            cluster.call(provider, vertx -> offer.withdraw());
            assertThat(sizes).containsExactly(0, 1, 2, 1);
        });
    }

    @Test
    void aCheckListsFromASuccessUntilTwoFailures() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            List<Supplier<Future<?>>> script = new ArrayList<>();
            Supplier<Future<?>> pass = Future::succeededFuture;
            Supplier<Future<?>> fail = () -> Future.failedFuture("no database");
            Supplier<Future<?>> hang = () -> Promise.promise().future();
            Supplier<Future<?>> crash = () -> {
                throw new IllegalStateException("bug");
            };
            script.addAll(List.of(fail, pass, fail, pass, crash, hang, fail, pass));
            List<Integer> listed = new ArrayList<>();
            Offer offer = cluster.offer(provider, "stock", 80, new OfferOptions().setCheck(() -> {
                        Objects.requireNonNull(provider.vertx())
                                .setTimer(
                                        900,
                                        id -> listed.add(registry(caller)
                                                .providers("stock")
                                                .size()));
                        return script.remove(0).get();
                    }));
            cluster.simulation.await(() -> listed.size() == 8);
            cluster.call(provider, vertx -> offer.withdraw());
            cluster.sleep(5_000);

            assertThat(listed).containsExactly(0, 1, 1, 1, 1, 1, 0, 1);
            assertThat(cluster.log()).containsOnlyOnce("no database").containsOnlyOnce("no result within 2000 ms");
        });
    }

    @Test
    void theRegisteredServiceFollowsAnOfferWithItsAddress() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            AtomicBoolean isHealthy = new AtomicBoolean();
            cluster.offer(
                    provider,
                    "storage",
                    80,
                    new OfferOptions()
                            .setCheck(() -> isHealthy.get() ? Future.succeededFuture() : Future.failedFuture("down")));
            cluster.call(provider, vertx -> registry(provider).register("storage", 0, "0.0.0.0:80"));
            cluster.sleep(200);
            assertThat(registered(caller)).isEmpty();

            isHealthy.set(true);
            cluster.sleep(2_000);
            assertThat(registered(caller)).isPresent();
            assertThat(registry(caller).providers("storage"))
                    .extracting(ServiceProvider::host)
                    .containsExactly(provider.host().address() + ":80");

            isHealthy.set(false);
            cluster.sleep(3_000);
            assertThat(registered(caller)).isEmpty();
            cluster.call(provider, vertx -> registry(provider).withdraw());
            isHealthy.set(true);
            cluster.sleep(2_000);
            assertThat(registered(caller)).isEmpty();
        });
    }

    @Test
    void invalidOffersAreRejectedWithTheirCause() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add();
            ServiceRegistry services = registry(member);
            for (String name : List.of("", ".", "..", "a/b", "a b", "ü", "x".repeat(129))) {
                assertThat(cluster.failure(member, vertx -> services.offer(name, 80)))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("service name");
            }
            Map<OfferOptions, String> invalid = new LinkedHashMap<>();
            Stream.of("0.0.0.0", "::", "[::]")
                    .forEach(host -> invalid.put(new OfferOptions().setHost(host), "wildcard"));
            Stream.of("", "a:80", "http://a", "300.1.1.1")
                    .forEach(host -> invalid.put(new OfferOptions().setHost(host), "IP address"));
            invalid.put(new OfferOptions().setShard(-1), "shard");
            invalid.put(new OfferOptions().putMetadata("a:b", ""), "metadata key");
            invalid.put(version("\ud800"), "surrogate");
            invalid.put(version("ü".repeat(9_000)), "16384");
            invalid.forEach((options, cause) -> assertThat(
                            cluster.failure(member, vertx -> services.offer("a", 80, options)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(cause));
            assertThat(cluster.failure(member, vertx -> services.offer("a", 65_536)))
                    .hasMessageContaining("65535");
            assertThat(cluster.failure(member, vertx -> services.offer("a", vertx.createHttpServer())))
                    .hasMessageContaining("when it listens");
            assertThat(cluster.failure(
                            member,
                            vertx -> vertx.createHttpServer()
                                    .requestHandler(request -> {})
                                    .listen(80)
                                    .compose(server -> services.offer("a", server))))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("outside a verticle");
            assertThat(cluster.failure(member, vertx -> service(member).set(OfferKey.PREFIX + "a/80", "{}")))
                    .hasMessageContaining("reserved");
            assertThat(discovery(member).index().names()).isEmpty();
        });
    }

    @Test
    void theSizeLimitCoversAllOffersOfAMember() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            OfferOptions large = version("x".repeat(9_000));
            Offer first = cluster.offer(provider, "a", 80, large);
            assertThat(cluster.failure(provider, vertx -> registry(provider).offer("b", 80, large)))
                    .isInstanceOf(Offers.TooLargeException.class);

            cluster.call(provider, vertx -> first.withdraw());
            cluster.offer(provider, "b", 80, large);
            cluster.sleep(3_000);
            assertThat(discovery(caller).index().names()).containsExactly("b");
        });
    }

    @Test
    void malformedOffersOfAnotherMemberAreSkipped() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            String good = new ServiceInfo("a", true, 0, "host:80")
                    .toJson()
                    .put("later", 1)
                    .encode();
            for (String value : List.of(
                    "",
                    "null",
                    "[]",
                    "7",
                    "{}",
                    "{\"a\":".repeat(2_000),
                    good.replace("\"a\"", "\"b\""),
                    good.replace(":80", ":81"),
                    good.replace("host:", "0.0.0.0:"),
                    good.replace("host:", "1.".repeat(8_000) + "1:"),
                    good.replace(":0", ":-1"),
                    good.replace("later", "metadata"),
                    good.replace("later", "tls"),
                    good.replace("\"later\":1", "\"metadata\":{\"k\":1}"),
                    good.replace("\"later\":1", "\"metadata\":{\"k\":null}"),
                    good)) {
                cluster.call(
                        provider,
                        vertx -> node(provider)
                                .withState(access -> access.setReserved(OfferKey.PREFIX + "a/80", Optional.of(value))));
                cluster.simulation.await(
                        () -> seen(caller).value(OfferKey.PREFIX + "a/80").equals(Optional.of(value)));
                assertThat(discovery(caller).index().size()).as(value).isEqualTo(value.equals(good) ? 1 : 0);
            }
        });
    }

    @Test
    void aServiceKeyWithAnOverlongHostIsListedButNotCalled() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            for (String label : List.of("1.", "a.", "1:")) {
                ServiceInfo info = new ServiceInfo("storage", false, 0, label.repeat(9_000) + "1:80");
                cluster.call(
                        provider,
                        vertx -> service(provider)
                                .set(ServiceInfo.KEY, info.toJson().encode()));
                cluster.simulation.await(() -> seen(caller).service().equals(Optional.of(info)));

                assertThat(registry(caller).providers("storage")).hasSize(1);
                assertThat(discovery(caller).index().providers("storage", Selection.ALL))
                        .isEmpty();
            }
        });
    }

    @Test
    void aLeaseIsRenewedWithoutAWriteAndSharedByTheVerticlesOfANode() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            cluster.deploy(provider, new GossipVerticle(new GossipOptions().setAddressPrefix("admin"), node(provider)));
            Offers own = discovery(provider).offers();
            Offers admin = Discovery.of(discovery(provider).vertx(), new GossipAddresses("admin"))
                    .offers();
            Duration expires = Duration.ofSeconds(6);
            Set<Long> versions = new HashSet<>();
            for (Offers offers : List.of(own, admin, own)) {
                cluster.call(provider, vertx -> offers.lease("a", 80, version("1"), expires));
                cluster.sleep(5_000);
                assertThat(registry(caller).providers("a")).hasSize(1);
                versions.add(seen(caller).maxVersion());
            }
            assertThat(versions).hasSize(1);
            cluster.sleep(2_000);
            assertThat(registry(caller).providers("a")).isEmpty();
            assertThat(cluster.simulation
                            .await(provider.call(vertx -> own.release("a", 80)))
                            .isPresent())
                    .isFalse();

            cluster.offer(provider, "a", 80, version("2"));
            assertThat(cluster.failure(provider, vertx -> admin.lease("a", 80, version("1"), expires)))
                    .isInstanceOf(Offers.ConflictException.class);
            assertThat(cluster.failure(provider, vertx -> admin.release("a", 80)))
                    .isInstanceOf(Offers.ConflictException.class);
        });
    }

    @Test
    void anOfferWaitsForItsMemberAndReturnsWithTheNext() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.host().startVertx();
            cluster.simulation.await(provider.ready());
            assertThat(cluster.failure(provider, vertx -> registry(provider).offer("never", 80)))
                    .hasMessageContaining("Deploy a GossipVerticle");
            assertThat(cluster.failure(
                            provider, vertx -> registry(provider).awaitProviders("a", 1, Duration.ofSeconds(1))))
                    .isInstanceOf(TimeoutException.class);
            provider.call(vertx -> registry(provider).offer("a", 80));

            for (int run = 0; run < 2; run++) {
                cluster.start(provider, cluster.options(provider.host()));
                cluster.sleep(3_000);
                assertThat(discovery(caller).index().names()).containsExactly("a");
                cluster.simulation.await(cluster.undeployMember(provider));
                assertThat(seen(caller).value(OfferKey.PREFIX + "a/80")).isEmpty();
            }
        });
    }

    @Test
    void aSilentProviderIsRememberedForAMinuteButACrashedOneIsNot() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add();
            Member provider = cluster.add();
            Member crashing = cluster.add();
            cluster.offer(provider, "a", 80, version("silent"));
            cluster.offer(crashing, "a", 80, version("crashed"));
            crashing.kill();
            cluster.sleep(3_000);
            provider.host().powerOff();
            cluster.simulation.await(() -> registry(caller).providers("a").isEmpty());

            cluster.sleep(59_000);
            assertThat(discovery(caller).silent("a", Selection.ALL))
                    .extracting(Provider::metadata)
                    .containsExactly(Map.of("version", "silent"));
            cluster.sleep(2_000);
            assertThat(discovery(caller).silent("a", Selection.ALL)).isEmpty();
        });
    }

    private static OfferOptions version(String version) {
        return new OfferOptions().putMetadata("version", version);
    }

    /** {@return the second member as the caller sees it} */
    private static MemberPicture seen(Member caller) {
        return Objects.requireNonNull(discovery(caller).picture())
                .member("host1")
                .orElseThrow();
    }

    private static Optional<ServiceInfo> registered(Member caller) {
        return seen(caller).service();
    }
}
